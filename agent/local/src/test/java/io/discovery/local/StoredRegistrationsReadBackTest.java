package io.discovery.local;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.registry.Weights;
import io.discovery.document.secret.CommandLine;
import io.discovery.document.secret.Headers;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.localstate.Output;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.definition.ResultHandling;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.intervention.Intervention;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parser of definitions reads stored registrations back without a difference. */
class StoredRegistrationsReadBackTest {
  private static Declaration read(byte[] bytes) {
    return switch (DefinitionParser.stored("stored.json", bytes, DefinitionPermissions.FULL)) {
      case ParseResult.Accepted<?>(
              io.discovery.localstate.definition.Declared declared,
              var notices) -> {
        assertEquals(List.of(), notices);
        yield declared.declaration();
      }
      case ParseResult.Refused<?> refused ->
          throw new AssertionError(refused.problems().toString());
      case ParseResult.Accepted<?> other -> throw new AssertionError(other.toString());
    };
  }

  private static CheckDefinition check(String id, String service, CheckKind kind) {
    boolean ttl = kind instanceof CheckKind.Ttl;
    return new CheckDefinition(
        id,
        "Name of \"" + id + "\"",
        "notes\nÜ 💡",
        service,
        CheckStatus.WARNING,
        kind,
        ttl ? Duration.ZERO : Duration.ofMillis(1500),
        ttl ? Duration.ZERO : Duration.ofNanos(2_000_000_001));
  }

  @Test
  void aServiceWithAllFieldsIsReadBack() {
    Service service =
        new Service(
            "web-1",
            "web",
            List.of("a", "b"),
            "10.0.0.9",
            8080,
            new TreeMap<>(
                Map.of(
                    "lan",
                    new ServiceAddress("10.0.0.10", 81),
                    "lan_ipv4",
                    new ServiceAddress("10.0.0.9", 8080),
                    "wan_ipv4",
                    new ServiceAddress("192.0.2.9", 80))),
            new TreeMap<>(Map.of("version", "1")),
            new Weights(3, 0),
            true);
    TreeMap<String, List<String>> header = new TreeMap<>();
    header.put("X-Role", List.of("web", "x"));
    ServiceDefinition definition =
        new ServiceDefinition(
            service,
            List.of(
                check("ttl", "web-1", new CheckKind.Ttl(Duration.ofSeconds(90))),
                check("tcp", "web-1", new CheckKind.Tcp("::1", 80)),
                check("script", "web-1", new CheckKind.Script(CommandLine.of("/bin/x", "a b", ""))),
                check(
                    "http",
                    "web-1",
                    new CheckKind.Http(
                        HttpUrl.create("https://h:1/p?q=1"),
                        "PUT",
                        Headers.of(header),
                        Secret.of("body"),
                        true,
                        List.of(),
                        "",
                        new CheckKind.Tls(true, "", Duration.ZERO)))));
    assertEquals(
        new Declaration(List.of(definition), List.of()),
        read(DefinitionWriter.service(definition)));
    ServiceDefinition plain = new ServiceDefinition(Service.of("x", "x", 0), List.of());
    assertEquals(new Declaration(List.of(plain), List.of()), read(DefinitionWriter.service(plain)));
  }

  @Test
  void checksOfAServiceAndOfTheNodeAreReadBack() {
    for (String service : List.of("web", "")) {
      CheckDefinition check = check("tcp", service, new CheckKind.Tcp("localhost", 80));
      assertEquals(new Declaration(List.of(), List.of(check)), read(DefinitionWriter.check(check)));
      CheckDefinition http =
          check(
              "http",
              service,
              new CheckKind.Http(
                  HttpUrl.create("http://h/"),
                  "GET",
                  Headers.NONE,
                  Secret.EMPTY,
                  true,
                  List.of(),
                  "",
                  CheckKind.Tls.DEFAULT));
      assertEquals(new Declaration(List.of(), List.of(http)), read(DefinitionWriter.check(http)));
      CheckDefinition puppet =
          check("puppet", service, new CheckKind.Puppet(Duration.ofMinutes(90), "/srv/p"));
      assertEquals(
          new Declaration(List.of(), List.of(puppet)), read(DefinitionWriter.check(puppet)));
    }
  }

  @Test
  void interventionsOfAnOperatorAreReadBack(@TempDir Path data) throws Exception {
    Intervention.Key node = new Intervention.Key(Intervention.Kind.MAINTENANCE, "");
    Intervention.Key web = new Intervention.Key(Intervention.Kind.WEIGHT, "web \"1\"");
    List<Intervention> decided =
        List.of(
            new Intervention(node, 0, "", "", 1_797_512_400_001L, Intervention.NO_EXPIRY),
            new Intervention(web, 7, "Ü 💡\n", "alice", 1_797_512_400_001L, 1_797_512_500_002L));
    RegistrationStore store = new RegistrationStore(data, true);
    for (Intervention one : decided) {
      store.apply(List.of(new Output.Storing.PutIntervention(one)));
    }
    assertEquals(decided, store.read().interventions());
    store.apply(List.of(new Output.Storing.DropIntervention(node)));
    Files.writeString(
        data.resolve("registrations.jsonl"),
        "{\"intervention\": {\"kind\": \"weight\", \"until\": \"soon\"}}\n",
        StandardOpenOption.APPEND);
    assertEquals(decided.subList(1, 2), store.read().interventions());
    String refused = store.read().unreadable().getFirst();
    assertContains(refused, "registrations.jsonl:4:", "until: is not a time");
  }

  @Test
  void everyKindOfCheckIsReadBackWithAllKeys() {
    CheckKind.Tls tls = new CheckKind.Tls(true, "www.example.com", Duration.ofDays(14));
    TreeMap<String, List<String>> header = new TreeMap<>();
    ResultHandling handling =
        new ResultHandling(
            2,
            3,
            4,
            Duration.ofSeconds(1),
            Duration.ofMinutes(90),
            100,
            new ResultHandling.Flaps(10, 40, true));
    for (CheckKind kind :
        List.of(
            new CheckKind.Docker("db-1", CommandLine.of("/bin/check", "-x")),
            new CheckKind.H2Ping("::1", 8443, true, tls),
            new CheckKind.H2Ping("localhost", 8080, false, CheckKind.Tls.DEFAULT),
            new CheckKind.Grpc("::1", 50051, "my.Service", true, tls),
            new CheckKind.Grpc("localhost", 50051, "", false, CheckKind.Tls.DEFAULT),
            new CheckKind.Http(
                HttpUrl.create("https://h/"),
                "GET",
                Headers.of(header),
                Secret.EMPTY,
                false,
                List.of(200, 404),
                "\"ok\"",
                tls),
            new CheckKind.OsService("backup@home-1.timer"),
            new CheckKind.Tcp("h", 443, true, tls),
            new CheckKind.Udp("h", 53, Secret.of("ping\n")))) {
      CheckDefinition usual = check("c", "web", kind);
      CheckDefinition check =
          new CheckDefinition(
              usual.id(),
              usual.name(),
              usual.notes(),
              usual.serviceId(),
              usual.initialStatus(),
              kind,
              usual.interval(),
              usual.timeout(),
              handling);
      assertEquals(new Declaration(List.of(), List.of(check)), read(DefinitionWriter.check(check)));
    }
    CheckDefinition alias =
        new CheckDefinition(
            "a",
            "a",
            "",
            "",
            CheckStatus.CRITICAL,
            new CheckKind.Alias("db1", "db"),
            Duration.ZERO,
            Duration.ZERO);
    assertEquals(new Declaration(List.of(), List.of(alias)), read(DefinitionWriter.check(alias)));
  }

  @Test
  void storedCommandsAreSkippedOnceTheyAreNoLongerAllowed(@TempDir Path data) throws Exception {
    CheckDefinition script = check("disk", "", new CheckKind.Script(CommandLine.of("/bin/true")));
    new RegistrationStore(data, true).apply(List.of(new Output.Storing.PutCheck(script)));
    assertEquals(List.of(script), new RegistrationStore(data, true).read().checks());
    RegistrationStore.Stored stored = new RegistrationStore(data, false).read();
    assertEquals(List.of(), stored.checks());
    assertTrue(stored.unreadable().getFirst().contains("commands are not accepted over the API"));
  }
}
