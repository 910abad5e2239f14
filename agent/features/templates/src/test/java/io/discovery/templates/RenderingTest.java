package io.discovery.templates;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.json.Json;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.document.secret.Secret;
import io.discovery.templates.Source.Found;
import io.discovery.templates.Source.Member;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RenderingTest {
  private static final String ZONE =
      "'service': 'web', 'content': '{{#instances}}{{meta.zone}}{{/instances}}'";
  private static final String HOSTILE = "x;\n} server \"evil\" { # ";

  private static Template template(String keys) throws DocumentException {
    Problems problems = new Problems("test.json");
    Template read = read(keys, problems);
    assertEquals(List.of(), problems.all());
    return read;
  }

  private static Template read(String keys, Problems problems) throws DocumentException {
    byte[] json =
        ("{\"path\": \"/etc/x\", " + keys.replace('\'', '"') + "}")
            .getBytes(StandardCharsets.UTF_8);
    Fields fields = Fields.of(JsonDocument.readObject("test.json", json), problems);
    Template read = TemplateKeys.template(fields);
    fields.finish();
    return read;
  }

  private static Member member(String node, String address, int weight, String text) {
    return new Member(
        node, text, "web", address, 80, weight, List.of(text), Map.of("zone", text), Map.of());
  }

  private static Rendering render(String keys, Member... members) throws DocumentException {
    return Declarations.render(
        template(keys), Map.of(Template.INSTANCES, new Found(List.of(members), List.of(), "")));
  }

  @Test
  void anEmptyTagIsRefused() throws DocumentException {
    Problems problems = new Problems("test.json");
    var _ = read("'service': 'web', 'content': '{{}}'", problems);
    assertContains(problems.all().toString(), "a tag is empty");
  }

  @Test
  void aTemplateThatOverflowsTheStackIsStuck() throws DocumentException {
    String content = "{{^-first}}".repeat(30_000) + "{{/-first}}".repeat(30_000);
    Template deep =
        new Template(
            "/etc/x",
            null,
            Secret.of(content),
            Escape.WORD,
            "",
            "",
            Secret.EMPTY,
            List.of(),
            Map.of(),
            template("'service': 'a', 'format': 'json'").installation(),
            Duration.ZERO);
    assertThrows(Rendering.Stuck.class, () -> Declarations.render(deep, Map.of()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          haproxy_backend | backend web~  server a:w 192.0.2.1:80 weight 256~  server b:w [2001:db8::1]:80 weight 26
          nginx_upstream  | upstream web {~  server 192.0.2.1:80 weight=25600;~  server [2001:db8::1]:80 weight=2560;~}
          pgbouncer       | [databases]~web = host=192.0.2.1,2001:db8::1 port=80
          hosts           | 192.0.2.1 a~2001:db8::1 b
          nftables_set    | set web_v4 {~  type ipv4_addr~  elements = { 192.0.2.1 }~}~set web_v6 {~  type ipv6_addr~  elements = { 2001:db8:0:0:0:0:0:1 }~}
          """)
  void aFormatHasItsInstancesAndNothingThatANodeHasChosen(String format, String lines)
      throws DocumentException {
    String keys = "'service': 'web', 'format': '" + format + "'";
    Member a = member("a", "192.0.2.1", 25_600, "w");
    Rendering good = render(keys, a, member("b", "2001:db8::1", 2560, "w"));
    assertEquals("# discovery writes this file.\n" + lines.replace('~', '\n') + "\n", good.text());

    Rendering omitting = render(keys, a, member("c", HOSTILE, 1, "w"));
    assertEquals(render(keys, a).text(), omitting.text());
    assertTrue(omitting.omitted().getFirst().startsWith("c/w is left out: its address"));

    String text = render(keys, member("a", "192.0.2.1", 1, HOSTILE)).text();
    assertEquals(render(keys, a).text().lines().count(), text.lines().count());
    assertLacks(text, "\"", "x;");
  }

  @ParameterizedTest
  @ValueSource(strings = {"json", "prometheus"})
  void jsonKeepsTextAsText(String format) throws DocumentException {
    String text =
        render("'service': 'web', 'format': '" + format + "'", member("a", "192.0.2.1", 1, HOSTILE))
            .text();
    assertContains(text, Json.text(HOSTILE));
    assertEquals(1, Json.readList(text.getBytes(StandardCharsets.UTF_8), Json.Raw.class).size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"made+up=word!", "é,50%~*", "https://a.example/b?c=[d]"})
  void byDefaultAValueArrivesUnchanged(String value) throws DocumentException {
    assertEquals(value, render(ZONE, member("a", "::1", 1, value)).text());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a b", "a\nb", "a\u2028b", "a;", "\"", "'", "#a", "}", "$a", "a\\", "`a`"})
  void byDefaultAValueWithSyntaxStopsTheFile(String value) {
    Member odd = member("a", "::1", 1, value);
    assertContains(
        String.valueOf(assertThrows(Rendering.Stuck.class, () -> render(ZONE, odd)).getMessage()),
        "the value of the field zone has",
        "three braces");
  }

  @Test
  void aContentEscapesByItsRuleUnlessItOptsOut() throws DocumentException {
    Member odd = member("a", "::1", 1, "é; \"x\"\n");
    String keys =
        "'service': 'web', 'content': '{{#instances}}{{endpoint}}"
            + " {{meta.zone}}<{{meta.none}}>{{/instances}}'";
    assertEquals(
        "[::1]:80 %C3%A9%3B%20%22x%22%0A<>", render(keys + ", 'escape': 'word'", odd).text());
    assertEquals("[::1]:80 é; \\\"x\\\"\\n<>", render(keys + ", 'escape': 'json'", odd).text());
    assertEquals(
        "[::1]:80 é; \"x\"\n<>",
        render(keys.replace("{{meta.zone}}", "{{{meta.zone}}}"), odd).text());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{{instances.class}}",
        "{{#instances}}{{node.length}}{{/instances}}",
        "{{#typo}}{{/typo}}",
        "{{> /etc/passwd}}"
      })
  void aContentReachesNeitherMethodsNorFiles(String content) throws DocumentException {
    String keys = "'service': 'web', 'content': '" + content + "'";
    Problems problems = new Problems("test.json");
    Template refused = read(keys, problems);
    assertContains(problems.all().toString(), "cannot be rendered");
    Found found = new Found(List.of(member("a", "::1", 1, "w")), List.of(), "");
    assertThrows(
        Rendering.Stuck.class,
        () -> Declarations.render(refused, Map.of(Template.INSTANCES, found)));
  }

  @Test
  void aRefusalQuotesNoSecret() throws DocumentException {
    Problems problems = new Problems("test.json");
    String keys =
        "'service': 'web', 'content': 's3cr3t {{#a}}', 'options': 's3cr3t\\n"
            + "', 'reload': ['x', 's3cr3t']";
    String printed = read(keys, problems).toString() + problems.all();
    assertEquals(2, problems.all().size());
    assertLacks(printed, "s3cr3t");
  }

  @Test
  void aContentCannotGrowWithoutBound() {
    String keys =
        "'service': 'web', 'content': '"
            + "{{#instances}}".repeat(30)
            + "text"
            + "{{/instances}}".repeat(30)
            + "'";
    Member one = member("a", "::1", 1, "w");
    assertThrows(Rendering.Stuck.class, () -> render(keys, one, one));
  }

  @Test
  void instancesThatAreLeftOutDoNotCountForTheMinimum() {
    String keys = "'service': 'web', 'format': 'nginx_upstream'";
    assertEquals(
        "web has 0 healthy instances, fewer than min_instances (1); a/w is left out: its address is"
            + " not an IP address",
        assertThrows(Rendering.Stuck.class, () -> render(keys, member("a", "a.example", 1, "w")))
            .getMessage());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'service': 'web' | exactly one of "format" and "content"
          'format': 'json' | exactly one of these keys: service, query
          'service': 'web', 'format': 'apache'                  | write one of haproxy_backend
          'service': 'web', 'content': '{{#a}}'                 | is not a valid Mustache template
          'service': 'web', 'content': '{{#instances}}{{adress}}{{/instances}}' | 'adress' names no source or field
          'service': 'web', 'content': '{{range service}}'      | cannot be rendered
          'service': 'web', 'format': 'json', 'mode': '4755'    | mode
          'service': 'web', 'format': 'json', 'filter': 'a =='  | filter
          'content': 'x', 'data': {'a': {'key': 'k', 'tags': []}} | tags
          """)
  void aBadDeclarationIsRefusedWithItsKey(String keys, String expected) throws DocumentException {
    Problems problems = new Problems("test.json");
    var _ = read(keys, problems);
    assertContains(problems.all().toString(), expected);
  }
}
