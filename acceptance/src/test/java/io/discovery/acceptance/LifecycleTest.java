package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Start, refused starts and stop of an agent. */
class LifecycleTest {
  /** Test harnesses of other projects wait about this long; an idle machine needs a fraction. */
  private static final Duration SOON = Duration.ofSeconds(5);

  @ParameterizedTest
  @ValueSource(strings = {"INT", "TERM"})
  void oneSignalToTheProcessStopsTheAgent(String signal) {
    try (Agent agent = Agent.server("stop")) {
      var _ = stop(agent, signal);
      assertLacks(agent.logged(), "Exception");
    }
  }

  /** A measurement, which needs an idle machine. */
  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"INT", "TERM"})
  void anAgentStopsSoon(String signal) {
    try (Agent agent = Agent.server("stop")) {
      Duration took = stop(agent, signal);
      assertTrue(took.compareTo(SOON) < 0, "took " + took);
    }
  }

  /** A shell without job control starts background processes with SIGINT ignored. */
  @Test
  void sigintStopsAnAgentInTheBackgroundOfAScript() throws Exception {
    int port = Ports.free();
    Process agent =
        new ProcessBuilder(
                "/bin/sh",
                "-c",
                "trap '' INT; exec \"$0\" \"$@\"",
                Distribution.BUILT.launcher().toString(),
                "agent",
                "-dev",
                "-http-port=" + port,
                "-dns-port=" + Ports.free(),
                "-server-port=" + Ports.free(),
                "-serf-lan-port=" + Ports.free())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      Eventually.awaitTrue(
          "the agent answers", () -> new Http(port).get("/v1/status/leader").status() == 200);
      Command.of("kill", "-INT", "" + agent.pid()).check();
      assertTrue(agent.waitFor(Eventually.TIMEOUT), "it ends");
    } finally {
      agent.destroyForcibly();
    }
  }

  @Test
  void thePidIsTheRuntimeItself() throws Exception {
    try (Agent agent = Agent.server("pid")) {
      Path image = Path.of("/proc", "" + agent.process().pid(), "exe").toRealPath();
      assertEquals(Distribution.BUILT.home().resolve("runtime/bin/discovery").toRealPath(), image);
      assertEquals(0, agent.process().children().count());
    }
  }

  @Test
  void anOccupiedPortIsReportedWithItsProcessAndTheOptionToChangeIt() throws Exception {
    try (Listener holder = new Listener(0)) {
      Command.Finished refused =
          Distribution.BUILT
              .command(
                  "agent",
                  "-dev",
                  "-http-port=" + holder.port(),
                  "-dns-port=" + Ports.free(),
                  "-server-port=" + Ports.free(),
                  "-serf-lan-port=" + Ports.free())
              .run();
      assertNotEquals(0, refused.status());
      assertContains(refused.output(), "" + holder.port(), "-http-port");
      assertContains(refused.output(), "" + ProcessHandle.current().pid());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"acl\": {\"enabled\": true, \"default_policy\": \"denied\"}}",
        "{\"encrypt\": \"c2VjcmV0c2VjcmV0c2VjcmV0cw==\"}",
        "{\"verify_incoming\": true}",
        "{\"verify_server_hostname\": true, \"ca_file\": \"/etc/ssl/ca.pem\"}"
      })
  void securityOptionsThatCannotTakeEffectAreRefused(String config) throws Exception {
    Command.Finished refused = startWith(config);
    assertNotEquals(0, refused.status());
    String key = config.substring(2, config.indexOf('"', 2));
    assertContains(refused.output(), key);
  }

  @Test
  void anUnknownKeyIsReportedWithTheMostSimilarOne() throws Exception {
    Command.Finished refused = startWith("{\"datacentre\": \"home\"}");
    assertNotEquals(0, refused.status());
    assertContains(refused.output(), "datacentre", "datacenter", "given.json");
  }

  @Test
  void theFirstWriteIsAcknowledgedWithoutAnElectionTimeout() throws Exception {
    try (Agent agent = Agent.server("first-write")) {
      assertEquals(
          "true", agent.http().put("/v1/kv/first", "light").requireSuccess().body().strip());
      assertEquals("light", agent.command("kv", "get", "first").text().strip());
    }
  }

  @Test
  void everyVerbHasHelp() {
    for (String verb :
        List.of("agent", "members", "validate", "reload", "catalog", "info", "version", "kv")) {
      Command.Finished help = Distribution.BUILT.command(verb, "--help").check();
      assertContains(help.out(), verb);
    }
  }

  private static Duration stop(Agent agent, String signal) {
    long begun = System.nanoTime();
    agent.signal(signal);
    agent.awaitEnd();
    return Duration.ofNanos(System.nanoTime() - begun);
  }

  private static Command.Finished startWith(String config) throws Exception {
    Path directory = Distribution.directory("refused");
    Path file = Files.writeString(directory.resolve("given.json"), config);
    return Distribution.BUILT
        .command(
            "agent",
            "-dev",
            "-config-file=" + file,
            "-http-port=" + Ports.free(),
            "-dns-port=" + Ports.free())
        .run();
  }
}
