package io.discovery.templates;

import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.api.FeatureAgent;
import io.discovery.api.RunningApi;
import io.discovery.api.json.Json;
import io.discovery.command.VerbRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What a content can say, from the catalog of an agent to the output of {@code template render}.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ContentTest {
  @AutoClose private FeatureAgent agent;
  private Path file;

  @BeforeAll
  void fill(@TempDir Path data) {
    agent = new FeatureAgent(new TemplatesFeature(), data);
    file = data.resolve("templates.json");
    register(
        "a", "web", "passing", "'Tags': ['http', 'blue', 'host=w.lan'], 'Meta': {'zone': 'z1'}");
    register(
        "b",
        "web",
        "warning",
        "'Tags': ['http', 'green'], 'Meta': {'zone': 'z2'}, 'Address': '[::1]'");
    register("a", "shop", "critical", "'Tags': ['http']");
    register("a", "odd name", "passing", "'Tags': ['http']");
    register("a", "db", "passing", "'Tags': []");
    register("b", "db", "passing", "'Address': 'a b'");
    Map.of(
            "app/limit",
            "100\n",
            "app/live",
            "green\r\n",
            "app-dev/limit",
            "9",
            "lb/web/host",
            "www",
            "doc/web",
            "{'ports': [1, 2], 'tls': false}",
            "doc/shop",
            "{s3cr3t",
            "yaml",
            "a: {b: c}\nd: e\n",
            "route/www",
            "web")
        .forEach((key, value) -> agent.put("/v1/kv/" + key, value));
    List.of("ui/", "ui/sub/", "ui/void/", "marks/", "marks/sub/")
        .forEach(key -> agent.put("/v1/kv/" + key, ""));
    List.of(
            "ui/a",
            "ui/sub/b",
            "ui2",
            "marks2",
            "w/web1",
            "w/web-2",
            "gone-dev/a",
            "gone2/a",
            "gone_size")
        .forEach(key -> agent.put("/v1/kv/" + key, "1"));
    agent.put("/v1/txn", "[{'KV': {'Verb': 'set', 'Key': 'latin/x', 'Value': 'TfxsbGVy'}}]");
  }

  private void register(String node, String service, String status, String more) {
    agent.put(
        "/v1/catalog/register",
        "{'Node': '%s', 'Address': '192.0.2.1', 'Service': {'Service': '%s', 'Port': 80, %s}, 'Check': {'Name': '%2$s', 'ServiceID': '%2$s', 'Status': '%s'}}"
            .formatted(node, service, more, status));
  }

  private VerbRun render(String keys) throws IOException {
    Files.writeString(
        file, ("{'templates': [{'path': '/etc/hosts', " + keys + "}]}").replace('\'', '"'));
    return VerbRun.of(
        new TemplatesFeature(), "template render " + agent.addressOption(), file.toString());
  }

  private VerbRun render(String source, String content) throws IOException {
    return render("'data': {'s': %s}, 'content': '%s'".formatted(source, content));
  }

  @Test
  void jsonHasTheContentOrWhyTheFileStays() throws IOException {
    Files.writeString(
        file,
        """
        {"templates": [{"path": "/etc/a", "data": {"s": {"prefix": "none/", "min_keys": 0}},
           "content": "text"},
          {"path": "/etc/b", "service": "missing", "content": "text"}]}
        """);
    VerbRun run =
        VerbRun.of(
            new TemplatesFeature(),
            "template render -format=json " + agent.addressOption(),
            file.toString());
    run.fails(1, "/etc/b would stay");
    var list =
        Json.readList(
            run.out().getBytes(StandardCharsets.UTF_8), TemplateCommand.Render.Rendered.class);
    assertEquals("text", list.getFirst().content(), run::toString);
    assertEquals("/etc/b would stay as it is: " + list.getLast().problem() + "\n", run.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'services': true, 'tags': ['http']} | {{#s}}{{name}}={{instances.count}};{{/s}} | shop=0;web=2;
          {'services': true} | {{#s}}{{^has_tag.http}}{{name}}{{/has_tag.http}}{{tag_value.host}};{{/s}} | db;;w.lan;
          {'service': 'web'} | {{#s}}{{endpoint}} {{status}};{{/s}} | 192.0.2.1:80 passing;[::1]:80 warning;
          {'service': 'web'} | {{#s.by_meta.zone}}{{group}}:{{#instances}}{{node}}{{/instances}};{{/s.by_meta.zone}} | z1:a;z2:b;
          {'service': 'web'} | {{#s.by_tag}}{{#instances.count.equals.2}}{{group}}{{/instances.count.equals.2}}{{/s.by_tag}} | http
          {'service': 'web'} | {{#s}}{{#tags}}{{after.host=}}{{/tags}}{{/s}} | w.lan
          {'service': 'web'} | {{#s}}{{status.before.ning}};{{/s}} | ;war;
          {'services': true} | {{#s}}{{instances.0.node}};{{/s}} | a;;a;
          {'service': 'db', 'data': {'p': {'prefix': 'latin'}}} | {{s.0.p.count}} | 0
          {'services': true, 'tags': ['http']} | {{#s}}{{has_tag.green}};{{/s}} | false;true;
          {'services': true, 'tags': ['!http']} | {{#s}}{{#instances}}{{node}}:{{port}};{{/instances}}{{/s}} | a:80;
          {'service': 'web', 'only_passing': true} | {{#s}}{{-index.plus.-1}}={{node}};{{/s}} | 0=a;
          {'prefix': '/lb'} | {{#s}}{{key.base}} {{key.split.o.1}}{{/s}} | host st
          {'prefix': 'lb', 'only': 'keys', 'min_keys': 0} | {{s.count}} | 0
          {'prefix': 'lb', 'only': 'folders', 'data': {'k': {'prefix': 'lb/{{folder}}'}}} | {{#s}}{{#k}}{{folder}}.{{key}}{{/k}}{{/s}} | web.host
          {'service': 'web'} | {{s.1.node}} | b
          {'service': 'web', 'datacenter': '*'} | {{#s}}{{is_local}} {{is_self}};{{/s}} | true false;true false;
          {'service': 'web'}, 'status': {'key': 'app/limit'} | {{#s}}{{status}};{{/s}} | 100;100;
          {'service': 'web', 'tags': ['{{live}}']}, 'live': {'key': 'app/live'} | {{#s}}{{node}}{{/s}} | b
          {'key': 'app/limit'} | {{s}};{{{s}}}; | 100;100~;
          {'key': 'none', 'default': 5} | {{s}} | 5
          {'key': 'none', 'default': ''} | {{^s}}off{{/s}} | off
          {'key': 'none', 'default': 'a-b, c'} | {{#s.words}}{{identifier.upper}};{{/s.words}} | A_B;C;
          {'key': 'doc/web', 'parse': 'json'} | {{#s.ports}}{{.}};{{/s.ports}}{{^s.tls}}plain{{/s.tls}}{{s.none}} | 1;2;plain
          {'key': 'yaml', 'parse': 'yaml'} | {{s.a.b}}{{#s.entries}};{{key}}{{/s.entries}} | c;a;d
          {'prefix': 'app'} | {{#s}}{{key}}={{value}};{{/s}} | limit=100;live=green;
          {'prefix': 'w/web*'} | {{#s}}{{key}}={{value}};{{/s}} | -2=1;1=1;
          {'prefix': 'w/web1*'}, 'k': {'key': 'ui2'} | {{#s}}{{key}}={{value}};{{/s}} | =1;
          {'prefix': 'w/web/', 'min_keys': 0} | {{s.count}} | 0
          {'service': 'web', 'data': {'p': {'prefix': 'w/{{service}}'}}} | {{s.0.p.count}} | 0
          {'prefix': 'ui'} | {{#s}}{{key}};{{/s}} | a;sub/b;
          {'prefix': 'ui', 'parse': 'json'} | {{s.count}} | 2
          {'prefix': 'ui', 'only': 'folders'} | {{#s}}{{folder}};{{/s}} | sub;void;
          {'prefix': 'ui', 'tree': true, 'parse': 'json'} | {{#s.entries}}{{key}};{{/s.entries}} | a;sub;void;
          {'key': 'ui/{{self.meta.none}}', 'default': 'd'} | {{s}} | d
          {'prefix': 'app-'} | {{#s}}{{key}}{{/s}} | dev/limit
          {'prefix': 'latin'} | {{#s}}{{key}}{{/s}} | x
          {'prefix': 'none', 'min_keys': 0} | {{s.any}} | false
          {'prefix': 'lb', 'tree': true} | {{#s.entries}}{{key}}={{value.host}}{{/s.entries}} | web=www
          {'prefix': 'route', 'data': {'p': {'service': '{{value}}'}}} | {{#s}}{{key}}={{p.count}}{{/s}} | www=2
          {'services': true, 'data': {'h': {'key': 'lb/{{name}}/host', 'default': '-'}}} | {{#s}}{{h}};{{/s}} | -;-;www;
          {'services': true, 'data': {'d': {'key': 'doc/{{name}}', 'parse': 'json'}}} | {{#s}}{{d.ports.0}};{{/s}} | ;;1;
          """)
  void renders(String source, String content, String expected) throws IOException {
    VerbRun run = render(source, content);
    assertEquals(expected.replace('~', '\n'), run.out(), run::err);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'prefix': 'none'} | x | has 0 keys, fewer than min_keys
          {'prefix': 'marks'} | x | has 0 keys, fewer than min_keys
          {'prefix': 'w/web', 'min_keys': 0} | x | or as w/web* for those keys
          {'key': 'doc/shop'} | {{s}} | the value of the key doc/shop has a space
          {'key': 'doc/web', 'parse': 'json'} | {{{s}}} | the content prints a map
          {'key': 'doc/web', 'parse': 'json'} | {{s.ports}} | the content prints a list
          {'prefix': 'gone'} | x | has 0 keys, fewer than min_keys
          {'key': 'latin/x'} | {{{s}}} | is not UTF-8
          {'key': 'doc/shop', 'parse': 'json'} | x | doc/shop is not valid JSON in line 1
          {'key': 'a/{{k}}'}, 'k': {'key': 'doc/shop'} | x | a/{{k}} does not exist
          {'services': true, 'tags': ['none']} | x | the services have 0 healthy instances
          {'key': 'a/{{s}}'} | x | depends on itself
          {'key': 'a/{{typo}}'} | x | 'typo'
          {'key': '{{self.node}}'} | x | begin it with a fixed folder
          {'key': 'a', 'datacenter': '*'} | x | only services and nodes can be read from all
          {'key': 'yaml', 'parse': 'yaml'} | {{typo}} | 'typo'
          {'service': 'db'} | {{#s}}{{#has_tag.a}}{{typo}}{{/has_tag.a}}{{/s}} | 'typo'
          {'key': 'yaml', 'parse': 'yaml'} | {{s.d.equals.1.2}} | that contains a dot
          {'services': true} | {{#s}}{{nmae}}{{/s}} | 'nmae'
          """)
  void failsAndQuotesNoValue(String source, String content, String reason) throws IOException {
    VerbRun run = render(source, content);
    run.fails(1, reason);
    assertLacks(run.err(), "s3cr3t");
  }

  @Test
  void aContentKnowsItsMachine() throws IOException {
    assertEquals(RunningApi.NODE, render("{'nodes': true}", "{{self.node}}").succeeds());
  }

  @Test
  void sectionsThatWriteNothingAreLimited() throws IOException {
    render("{'service': 'web'}", "{{#s}}".repeat(60) + "{{/s}}".repeat(60))
        .fails(1, "takes too long");
  }

  @Test
  void eachServiceGetsAPool_andAnEmptyOrMalformedOneStopsNoOther() throws IOException {
    VerbRun run = render("'services': true, 'tags': ['http'], 'format': 'haproxy_backend'");

    run.fails(0, "the service odd%20name is left out");
    assertEquals(
        List.of(
            "backend svc-shop",
            "backend svc-web",
            "  server a:web 192.0.2.1:80 weight 1",
            "  server b:web [::1]:80 weight 1"),
        run.out().lines().skip(1).toList());
  }

  @Test
  void theHostsOfTheSystemKeepLocalhost() throws IOException {
    assertEquals(
        List.of("127.0.0.1 localhost", "::1 localhost", "192.0.2.9 puppet", "192.0.2.1 a"),
        render("'service': 'db', 'format': 'hosts', 'directives': ['192.0.2.9 puppet']")
            .out()
            .lines()
            .skip(1)
            .toList());
  }

  @Test
  void unrelatedKeysDoNotReplaceAMissingFolder() throws IOException {
    assertEquals("0", render("{'prefix': 'gone', 'min_keys': 0}", "{{s.count}}").succeeds());
  }
}
