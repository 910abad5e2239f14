package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Hiera level {@code discovery_hiera} if the agent does not answer. */
@Tag("slow")
class HieraWithoutAgentTest extends HieraSpec {
  /** Far above every timeout in these tests, far below the wait without a timeout. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(20);

  /** The table of the module's README, row by row. */
  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        // agent, on_error, default of the lookup, value or - for a catalog that fails, warnings
        "ANSWERS, -, -, 1, 0",
        "ANSWERS, default, d, 1, 0",
        "SILENT, -, -, -, 0",
        "SILENT, -, d, -, 0",
        "SILENT, fail, d, -, 0",
        "SILENT, default, d, d, 1",
        "SILENT, default, -, -, 1",
        "DOWN, -, -, -, 0",
        "DOWN, -, d, -, 0",
        "DOWN, fail, d, -, 0",
        "DOWN, default, d, d, 1",
        "DOWN, default, -, -, 1",
      })
  void failuresOfTheAgentAreHandledAsDocumented(
      String behavior,
      @Nullable String onError,
      @Nullable String fallback,
      @Nullable String value,
      int warnings) {
    boolean down = behavior.equals("DOWN");
    try (FakeAgent agent =
        FakeAgent.of(down ? FakeAgent.Behavior.ANSWERS : FakeAgent.Behavior.valueOf(behavior))
            .with(COMMON, "a: 1")) {
      int port = down ? FakeAgent.closedPort() : agent.port();
      level(
          PuppetVersion.PUPPET_8,
          port,
          (behavior.equals("SILENT") ? "timeout: 0.3" : down ? RETRY_TIMEOUT : LONG_TIMEOUT)
              + (onError == null ? "" : "\n      on_error: " + onError));
      String lookup = "'a'" + (fallback == null ? "" : ", { default_value => '" + fallback + "' }");
      Outcome outcome = puppet.run("notify { 'n': message => lookup(" + lookup + ") }");
      assertEquals(warnings, outcome.warnings().size(), outcome.toString());
      switch (outcome) {
        case Outcome.Compiled compiled -> assertEquals(value, value(compiled).toString());
        case Outcome.Refused(String message, List<String> logged) -> {
          assertEquals(value, null, message);
          String part =
              "default".equals(onError)
                  ? "did not find a value for the name 'a'"
                  : "discovery_hiera: the agent at 127.0.0.1:%d did not answer %s, so the document"
                          .formatted(port, down ? "(Connection refused)" : "within 0.3 s")
                      + " kv:hiera/nodes/puppetmaster.example.lan is not available: run";
          assertContains(message, part);
        }
      }
    }
  }

  @OnEachPuppet
  void storedAnswersReplaceAnAgentThatIsDown(PuppetVersion version) throws IOException {
    String key = "hiera/" + UUID.randomUUID();
    String text =
        """
        version: 5
        hierarchy:
          - name: discovery
            lookup_key: discovery_hiera
            uris: ["kv:%1$s/none", "kv:%1$s"]
            options:
              port: %2$d
              timeout: 3
              on_error: stale
              services: { backends: { service: %3$s } }
        """;
    String service = "s" + UUID.randomUUID();
    String lookups = "\"${lookup('a')} ${lookup('backends')[0]['port']}\"";
    int port;
    try (FakeAgent agent =
        FakeAgent.answering()
            .with("/v1/kv/" + key + "?raw", "a: grün")
            .with("/v1/health/service/" + service + "?passing&in-dns&brief", ONE)) {
      port = agent.port();
      hiera(version, text.formatted(key, port, service));
      assertEquals("grün 80", value(puppet.compile("notify { 'n': message => " + lookups + " }")));
    }
    Outcome.Compiled compiled = puppet.compile("notify { 'n': message => " + lookups + " }");
    assertEquals("grün 80", value(compiled));
    assertEquals(1, compiled.warnings().size(), compiled.toString());
    String warning = compiled.warnings().getFirst();
    assertTrue(warning.matches(".*; this catalog uses the answer stored at 2[-0-9: ]+"), warning);
    Path kept = Path.of(puppet.setting("vardir")).resolve("discovery_hiera");
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(kept)));

    hiera(version, text.formatted("never-asked-for", port, service));
    assertContains(refusal("a"), "is not available, and no answer is stored: run");
  }

  @OnEachPuppet
  void theTimeoutLimitsTheTotalWaitingTimeOfACatalog(PuppetVersion version) {
    for (FakeAgent.Behavior behavior :
        List.of(
            FakeAgent.Behavior.SILENT,
            FakeAgent.Behavior.SLOW_HEADERS,
            FakeAgent.Behavior.SLOW_BODY)) {
      try (FakeAgent agent = FakeAgent.of(behavior)) {
        level(version, agent.port(), "timeout: 0.4\n      on_error: default");
        long begun = System.nanoTime();
        Outcome.Compiled compiled =
            puppet.compile(
                "Integer[1, 100].each |$i| { notice(lookup(\"k${i}\", { default_value => 0 })) }\n"
                    + "notice(lookup('web::backends', { default_value => [] }))");
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        assertTrue(took.compareTo(TIME_LIMIT) < 0, behavior + " delayed the catalog by " + took);
        assertEquals(
            List.of(
                "discovery_hiera: the agent at 127.0.0.1:%d did not answer within 0.4 s; this"
                        .formatted(agent.port())
                    + " catalog uses no data from this Hiera level"),
            compiled.warnings());
        assertEquals(1, agent.requests().size(), "a failure applies to the whole catalog");
      }
    }
  }

  @Test
  void aSecondLevelDoesNotWaitAgain() {
    try (FakeAgent agent = FakeAgent.of(FakeAgent.Behavior.SILENT)) {
      String level =
          """
            - name: %s
              lookup_key: discovery_hiera
              uri: "kv:%s"
              options: { port: %d, timeout: 0.4, on_error: default }
          """;
      hiera(
          PuppetVersion.PUPPET_8,
          "version: 5\nhierarchy:\n"
              + level.formatted("one", "x", agent.port())
              + level.formatted("two", "y", agent.port()));
      assertEquals(0L, lookup("'a', { default_value => 0 }"));
      assertEquals(1, agent.requests().size());
    }
  }

  @Test
  void answersBeforeAFailureStayValidForTheCatalog() {
    try (FakeAgent agent =
        FakeAgent.answering().with(NODE, "a: 1").with(ALL_OF_APP, 500, "No cluster leader")) {
      level(PuppetVersion.PUPPET_8, agent.port(), RETRY_TIMEOUT + "\n      on_error: default");
      Outcome.Compiled compiled =
          puppet.compile(
              "$b = lookup('web::backends', { default_value => [] })\n"
                  + "notify { 'n': message => \"${lookup('a')} ${b}\" }");
      assertEquals("1 []", value(compiled));
      assertEquals(1, compiled.warnings().size());
    }
  }
}
