package io.discovery.templates;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.templates.Declarations.problems;
import static io.discovery.templates.Declarations.template;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.discovery.document.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys of a template, as docs/integrate/templates.md describes them. */
class TemplateKeysTest {
  private static List<String> refusedKeys(String keys) {
    return problems(keys).stream().map(Problem::key).toList();
  }

  private static Source instances(Template of) {
    return Objects.requireNonNull(of.sources().get(Template.INSTANCES));
  }

  @Test
  void theDefaultsAreTheDocumentedOnes() {
    Template read = template("'path': '/etc/x', 'format': 'nginx_upstream', 'service': 'my-web.a'");
    assertEquals("my_web_a", read.name());
    assertEquals(Duration.ofSeconds(3), read.interval());
    assertEquals(1, instances(read).minInstances());
    Template.Installation how = read.installation();
    assertEquals(List.of("root", "root", "0644"), List.of(how.owner(), how.group(), how.mode()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'format': 'pgbouncer', 'service': 'db', 'options': 'password=made-up'",
        "'content': '{{k}}', 'data': {'k': {'key': 'a'}}",
        "'content': 'x', 'data': {'s': {'service': 'a', 'data': {'k': {'prefix': 'a/'}}}}"
      })
  void aFileWithSecretsIsNotForAllUsers(String keys) {
    assertEquals("0640", template("'path': '/x', " + keys).installation().mode());
    assertEquals("0644", template("'path': '/x', 'mode': '0644', " + keys).installation().mode());
  }

  @ParameterizedTest
  @CsvSource({
    "haproxy_backend, true",
    "nginx_upstream, true",
    "pgbouncer, true",
    "json, true",
    "nftables_set, false",
    "hosts, false",
    "prometheus, false"
  })
  void theFormatDecidesWhetherOnlyHealthyInstancesCount_unlessTheKeyIsSet(
      String format, boolean healthy) {
    String keys = "'path': '/etc/x', 'service': 'web', 'format': '" + format + "'";
    assertEquals(healthy, instances(template(keys)).healthy());
    assertEquals(!healthy, instances(template(keys + ", 'healthy': " + !healthy)).healthy());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "x", "/", "/etc/", "/etc//x", "/etc/./x", "/etc/../x", "/etc/..", "/etc/x\\n"})
  void aPathMustBeTheAbsoluteOneOfAFile(String path) {
    assertEquals(
        List.of("path"), refusedKeys("'path': '" + path + "', 'format': 'json', 'service': 'a'"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/x", "/etc/.hidden", "/etc/..data/a b.conf"})
  void aNameMayBeginWithDots(String path) {
    assertEquals(path, template("'path': '" + path + "', 'format': 'json', 'service': 'a'").path());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'name': 'a {'                  | name
          'options': 'check\\n'          | options
          'directives': ['a', 'b\\nc']   | directives
          'owner': '-R'                  | owner
          'group': 'a:b'                 | group
          'mode': 'u+x'                  | mode
          'min_instances': -1            | min_instances
          'interval': 'soon'             | interval
          'escape': 'html'               | escape
          'data': {'a': {'key': 'k'}}    | data
          'relaod': ['true']             | relaod
          """)
  void aMistakeIsOneProblemAtItsKey(String mistake, String key) {
    String keys = "'path': '/etc/x', 'format': 'haproxy_backend', 'service': 'web', " + mistake;
    assertEquals(List.of(key), refusedKeys(keys));
  }

  @ParameterizedTest
  @ValueSource(strings = {"haproxy_backend", "nginx_upstream", "pgbouncer", "nftables_set"})
  void aServiceThatBeginsWithADigitNeedsANameForItsPool(String format) {
    String keys = "'path': '/etc/x', 'service': '389ds', 'format': '" + format + "'";
    assertEquals(List.of("name"), refusedKeys(keys));
    assertEquals("ldap", template(keys + ", 'name': 'ldap'").name());
  }

  @ParameterizedTest
  @ValueSource(strings = {"hosts", "json", "prometheus"})
  void aFormatWithoutAPoolTakesAnyService(String format) {
    assertEquals(
        List.of(), problems("'path': '/etc/x', 'service': '389ds', 'format': '" + format + "'"));
  }

  @Test
  void aSourceIsOfExactlyOneKind() {
    for (String source : List.of("{}", "{'key': 'k', 'prefix': 'p'}")) {
      String found =
          problems("'path': '/x', 'content': 'x', 'data': {'a': " + source + "}").toString();
      assertContains(found, "exactly one of these keys: service, query, nodes, key, prefix");
    }
  }

  @Test
  void aTemplateHasAtMostSixteenSources_itsOwnServiceAmongThem() {
    String keys =
        IntStream.range(0, 16)
            .mapToObj(i -> "'k" + i + "': {'key': 'k'}")
            .collect(Collectors.joining(", ", "'path': '/x', 'content': 'x', 'data': {", "}"));
    assertEquals(16, template(keys).sources().size());
    assertEquals(List.of("data"), refusedKeys(keys + ", 'service': 'web'"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'options': 'password=s3cr3t\\n'",
        "'directives': ['stats auth a:s3cr3t\\n']",
        "'directives': 'stats auth a:s3cr3t\\n'",
        "'directives': [['stats auth a:s3cr3t']]",
        "'content': ['s3cr3t']",
        "'data': {'a': {'key': 'k', 'default': 's3cr3t'}}"
      })
  void aRefusalQuotesNoTextOfTheFile(String mistake) {
    List<Problem> found =
        problems("'path': '/x', 'format': 'haproxy_backend', 'service': 'a', " + mistake);
    assertFalse(found.isEmpty() || found.toString().contains("s3cr3t"), found::toString);
  }
}
