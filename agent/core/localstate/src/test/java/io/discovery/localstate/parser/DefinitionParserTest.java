package io.discovery.localstate.parser;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.registry.Weights;
import io.discovery.document.secret.CommandLine;
import io.discovery.document.secret.Headers;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.localstate.definition.AnnouncePolicy;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.definition.ServiceDefinition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DefinitionParserTest {
  private static final Set<String> CONFIG_KEYS = Set.of("node_name", "ports", "server");

  @Test
  void aServiceWithACheckIsRead() {
    Declaration declaration =
        accepted(
            """
            {"service": {"name": "puppetmaster", "port": "8140", "tags": ["a", "b", "a"],
              "checks": [{"tcp": "localhost:8140", "interval": "60"}]}}
            """);
    CheckDefinition check =
        new CheckDefinition(
            "service:puppetmaster",
            "Service 'puppetmaster' check",
            "",
            "puppetmaster",
            CheckStatus.CRITICAL,
            new CheckKind.Tcp("localhost", 8140),
            Duration.ofSeconds(60),
            Duration.ofSeconds(10));
    assertEquals(
        List.of(
            new ServiceDefinition(
                Service.of("puppetmaster", "puppetmaster", 8140, "a", "b"), List.of(check))),
        declaration.services());
  }

  @Test
  void everyServiceKeyIsRead() {
    Service service =
        accepted(
                """
                {"services": [{"id": "web-1", "name": "web", "address": "10.0.0.1", "port": 80,
                  "tagged_addresses": {"wan": {"address": "192.0.2.1", "port": 8080}},
                  "meta": {"version": "3"}, "weights": {"passing": 10}, "kind": "",
                  "protect_threshold": 50, "enable_tag_override": true, "connect": null, "namespace": "default"}]}
                """)
            .services()
            .getFirst()
            .service();
    assertEquals(
        new Service(
            "web-1",
            "web",
            List.of(),
            "10.0.0.1",
            80,
            new TreeMap<>(
                Map.of(
                    "wan",
                    new ServiceAddress("192.0.2.1", 8080),
                    "lan_ipv4",
                    new ServiceAddress("10.0.0.1", 80),
                    "wan_ipv4",
                    new ServiceAddress("10.0.0.1", 80))),
            new TreeMap<>(Map.of("version", "3", "protect_threshold", "50")),
            new Weights(10, 1),
            true),
        service);
  }

  @Test
  void onlyFilesCanDelayTheAnnouncementOfAService() {
    Map.of(
            "{\"service\": {\"name\": \"web\"}}", AnnouncePolicy.AT_ONCE,
            "{\"service\": {\"name\": \"web\", \"announce\": \"at_once\"}}", AnnouncePolicy.AT_ONCE,
            "{\"service\": {\"name\": \"web\", \"announce\": \"after_run\"}}",
                AnnouncePolicy.AFTER_RUN)
        .forEach((json, announce) ->
            assertEquals(announce, accepted(json).services().getFirst().announce(), json));
    byte[] waits = bytes("{\"Name\": \"web\", \"Announce\": \"after_run\"}");
    assertEquals(
        "body:1:29: announce: only a definition file may set this value (\"after_run\"); remove the"
            + " key, and register the service only once it is listening",
        refuse(DefinitionParser.service("body", waits, false)).problems().getFirst().toString());
    accept(
        DefinitionParser.service(
            "body", bytes("{\"Name\": \"web\", \"Announce\": \"at_once\"}"), false));
  }

  @Test
  void everyKindOfCheckIsRead() {
    List<CheckDefinition> checks =
        accepted(
                """
                {"check": {"id": "disk", "name": "Disk", "notes": "n", "status": "passing",
                   "args": ["/bin/check_disk", "-w", "5%"], "interval": "1m", "service_id": "web"},
                 "checks": [
                  {"name": "h", "http": "https://localhost:8443/x", "method": "post",
                   "header": {"X": ["a", "b"]}, "body": "{}", "tls_skip_verify": true,
                   "interval": "10s", "timeout": "1s"},
                  {"name": "t6", "tcp": "[::1]:22", "interval": 10},
                  {"name": "local", "tcp": ":22", "interval": 10},
                  {"name": "t", "ttl": "30s"},
                  {"name": "p", "puppet": {}, "interval": "1m"},
                  {"name": "q", "puppet": {"max_age": "90m", "state_dir": "/srv/p"},
                   "interval": "1m"}]}
                """)
            .checks();
    assertEquals(
        new CheckDefinition(
            "disk",
            "Disk",
            "n",
            "web",
            CheckStatus.PASSING,
            new CheckKind.Script(CommandLine.of("/bin/check_disk", "-w", "5%")),
            Duration.ofMinutes(1),
            Duration.ofSeconds(30)),
        checks.get(0));
    assertEquals(
        new CheckKind.Http(
            HttpUrl.create("https://localhost:8443/x"),
            "POST",
            Headers.of(Map.of("X", List.of("a", "b"))),
            Secret.of("{}"),
            true,
            List.of(),
            "",
            new CheckKind.Tls(true, "", Duration.ZERO)),
        checks.get(1).kind());
    assertEquals(Duration.ofSeconds(1), checks.get(1).timeout());
    assertEquals(new CheckKind.Tcp("::1", 22), checks.get(2).kind());
    assertEquals(new CheckKind.Tcp("localhost", 22), checks.get(3).kind());
    assertEquals(new CheckKind.Ttl(Duration.ofSeconds(30)), checks.get(4).kind());
    assertEquals(Duration.ZERO, checks.get(4).interval());
    assertEquals("", checks.get(4).serviceId());
    assertEquals(new CheckKind.Puppet(Duration.ofHours(1), ""), checks.get(5).kind());
    assertEquals(new CheckKind.Puppet(Duration.ofMinutes(90), "/srv/p"), checks.get(6).kind());
  }

  @Test
  void severalChecksInAServiceGetNumberedIds() {
    ServiceDefinition service =
        accepted(
                """
                {"service": {"id": "w1", "name": "web", "check": {"ttl": "5s"}, "checks": [
                  {"ttl": "5s"}, {"check_id": "own", "name": "mine", "ttl": "5s"}]}}
                """)
            .services()
            .getFirst();
    List<String> ids = new ArrayList<>();
    service.checks().forEach(check -> ids.add(check.id()));
    assertEquals(List.of("service:w1:1", "service:w1:2", "own"), ids);
    assertEquals("mine", service.checks().get(2).name());
  }

  @Test
  void keysWithoutEffectAndShortIntervalsAreAcceptedWithANotice() {
    ParseResult<Declared> parsed =
        parse(
            """
            {"service": {"name": "my.web", "token": "s3cret", "check": {"args": ["true"],
              "interval": "100ms", "success_before_passing": 2, "output_max_size": 5000,
              "method": "GET", "deregister_critical_service_after": "90m"}}}
            """);
    ParseResult.Accepted<Declared> accepted = accept(parsed);
    List<String> notices = new ArrayList<>();
    accepted.notices().forEach(notice -> notices.add(notice.toString()));
    assertEquals(
        List.of(
            "f:1:22: service.name: cannot be looked up in DNS, because it is not a valid DNS label"
                + " (\"my.web\"); use my-web",
            "f:1:41: service.token: a token in a definition has no effect; no change is needed",
            "f:2:72: service.check.output_max_size: the maximum of 4096 bytes is used instead of"
                + " this value (5000); no change is needed",
            "f:3:13: service.check.method: has no effect on a check of the kind script;"
                + " no change is needed",
            "f:2:15: service.check.interval: the minimum of 1s is used instead of this value"
                + " (\"100ms\"); write 1s or more"),
        notices);
    assertEquals(
        Duration.ofSeconds(1),
        accepted.value().declaration().services().getFirst().checks().getFirst().interval());
  }

  @Test
  void configurationKeysInDefinitionFilesAreIgnored() {
    assertEquals(Declaration.NONE, accepted("{\"node_name\": \"n\", \"unknown\": 1}"));
    assertEquals(
        1, accepted("{\"node_name\": 5, \"service\": {\"name\": \"web\"}}").services().size());
    refuse(parse("{\"node_name\": \"n\", \"service\": {\"nam\": \"web\"}}"));
  }

  @Test
  void anEmptyObjectDeclaresNothing() {
    assertEquals(Declaration.NONE, accepted("{}"));
  }

  @Test
  void requestBodiesUseTheSpellingOfTheApi() {
    byte[] body =
        bytes(
            """
            {"ID": "w1", "Name": "web", "Port": 80, "EnableTagOverride": false, "Partition": "",
             "TaggedAddresses": null, "Check": {"CheckID": "c1", "HTTP": "http://127.0.0.1/",
             "TCP": "", "TTL": "", "Args": [], "Interval": "10s", "TLSSkipVerify": true,
             "DeregisterCriticalServiceAfter": "90m"}}
            """);
    ServiceDefinition service = accept(DefinitionParser.service("body", body, false)).value();
    assertEquals("w1", service.service().id());
    assertEquals("c1", service.checks().getFirst().id());
    assertEquals("http", service.checks().getFirst().kind().type());
    CheckDefinition check =
        accept(
                DefinitionParser.check(
                    "body",
                    bytes("{\"Name\": \"m\", \"ServiceID\": \"w1\", \"TTL\": \"15s\"}"),
                    false))
            .value();
    assertEquals("m", check.id());
    assertEquals("w1", check.serviceId());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "'Name': '', 'Header': null, 'Args': [], 'TTL': '0s', 'Port': 0"})
  void anEmptyCheckIsIgnoredOverTheApiAndRefusedInAFile(String zeros) {
    String service = "{'Name': 'web', 'Check': {" + zeros + "}}";
    byte[] body = bytes(service.replace('\'', '"'));
    assertEquals(List.of(), accept(DefinitionParser.service("body", body, false)).value().checks());
    byte[] file = bytes("{\"service\": " + new String(body, StandardCharsets.UTF_8) + "}");
    refuse(DefinitionParser.file("web.json", file, List.of()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'Check': {'TTL': ''}",
        "'Check': {'HTTP': '', 'Interval': '10s'}",
        "'Checks': [{}]"
      })
  void anIncompleteCheckIsRefusedOverTheApi(String check) {
    byte[] body = bytes(("{'Name': 'web', " + check + "}").replace('\'', '"'));
    refuse(DefinitionParser.service("body", body, false));
  }

  @Test
  void commandsOverTheApiNeedPermission() {
    byte[] check = bytes("{\"Name\": \"m\", \"Args\": [\"/bin/true\"], \"Interval\": \"10s\"}");
    assertEquals(
        "body:1:23: args: checks that run commands are not accepted over the API ([…]); declare the"
            + " check in a file, or set enable_script_checks",
        refuse(DefinitionParser.check("body", check, false)).problems().getFirst().toString());
    accept(DefinitionParser.check("body", check, true));
    byte[] service =
        bytes("{\"Name\": \"w\", \"Checks\": [{\"ScriptArgs\": [\"x\"], \"Interval\": \"10s\"}]}");
    refuse(DefinitionParser.service("body", service, false));
    accept(DefinitionParser.service("body", service, true));
  }

  @Test
  void pathsOverTheApiNeedPermission() {
    byte[] usual =
        bytes("{\"Name\": \"p\", \"Puppet\": {\"MaxAge\": \"2h\"}, \"Interval\": \"60s\"}");
    assertEquals(
        new CheckKind.Puppet(Duration.ofHours(2), ""),
        accept(DefinitionParser.check("body", usual, false)).value().kind());
    byte[] other =
        bytes("{\"Name\": \"p\", \"Puppet\": {\"StateDir\": \"/etc\"}, \"Interval\": \"60s\"}");
    assertEquals(
        "body:1:38: puppet.state_dir: paths are not accepted over the API; remove it,"
            + " declare the check in a file, or set puppet_state_dir for the whole agent",
        refuse(DefinitionParser.check("body", other, false)).problems().getFirst().toString());
    accept(DefinitionParser.check("body", other, true));
  }

  @Test
  void digestsDependOnlyOnFieldsThatAffectTheResult() {
    CheckDefinition base = onlyCheck("\"args\": [\"a\", \"b\"], \"interval\": 5");
    assertEquals(
        base.digest(), onlyCheck("\"args\": [\"a\", \"b\"], \"interval\": \"5s\"").digest());
    assertEquals(
        base.digest(),
        onlyCheck("\"args\": [\"a\", \"b\"], \"interval\": 5, \"notes\": \"new\"").digest());
    assertNotEquals(base.digest(), onlyCheck("\"args\": [\"ab\"], \"interval\": 5").digest());
    assertNotEquals(base.digest(), onlyCheck("\"args\": [\"a\", \"b\"], \"interval\": 6").digest());
    assertNotEquals(
        base.digest(),
        onlyCheck("\"id\": \"d\", \"args\": [\"a\", \"b\"], \"interval\": 5").digest());
    // Digests are compared across upgrades, so this number must never change.
    assertEquals(KNOWN_DIGEST, base.digest());
  }

  private static final long KNOWN_DIGEST = 6643227549272207272L;

  private static CheckDefinition onlyCheck(String rest) {
    return accepted(check(rest)).checks().getFirst();
  }

  @Test
  void invalidNamesGetASuggestionThatIsValidInDns() {
    Map<String, String> table =
        Map.of(
            "web",
            "web",
            "my_web",
            "my-web",
            "_web_",
            "web",
            "web.example",
            "web-example",
            "größe",
            "gr--e",
            "___",
            "",
            "x".repeat(70),
            "x".repeat(63));
    table.forEach((name, form) -> assertEquals(form, NameRules.dnsForm(name)));
  }

  private static String check(String rest) {
    return "{\"check\": {\"name\": \"c\", " + rest + "}}";
  }

  private static Declaration accepted(String json) {
    return accept(parse(json)).value().declaration();
  }

  private static ParseResult<Declared> parse(String json) {
    return DefinitionParser.file("f", bytes(json), CONFIG_KEYS);
  }

  private static <T> ParseResult.Accepted<T> accept(ParseResult<T> parsed) {
    if (parsed instanceof ParseResult.Refused<T> refused) {
      throw new AssertionError(refused.problems().toString());
    }
    return (ParseResult.Accepted<T>) parsed;
  }

  @SuppressWarnings("unchecked")
  private static <T> ParseResult.Refused<T> refuse(ParseResult<T> parsed) {
    return assertInstanceOf(ParseResult.Refused.class, parsed);
  }

  @Test
  void onlyANameThatDnsDoesNotAnswerIsCalledSo() {
    Map.of(
            "node_exporter",
            "[]",
            "_web",
            "[]",
            "my web",
            "resolvers may refuse",
            "a.b",
            "cannot be looked up",
            "é".repeat(32),
            "cannot be looked up")
        .forEach((name, text) -> {
          byte[] json = bytes("{\"service\": {\"name\": \"" + name + "\"}}");
          String notices = accept(DefinitionParser.file("f", json, List.of())).notices().toString();
          assertContains(notices, text);
        });
  }
}
