package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Hiera level and {@code discovery::endpoints} while the agent restarts or stays down. */
@Tag("slow")
class LookupRetryTest extends HieraSpec {
  private static final String PATH = APP_IN_DNS;

  @AutoClose private final FakeAgent agent = FakeAgent.answering();

  private String call(PuppetVersion version, boolean hiera, int port, String timeout) {
    levelWith(
        version,
        port,
        "options: { port: %d, services: { pool: { service: app } }, " + timeout + " }");
    String list =
        hiera
            ? "lookup('pool')"
            : "discovery::endpoints('app', { port => %d, %s })"
                .formatted(port, timeout.replace(":", " =>"));
    return "notify { 'n': message => " + list + ".size }";
  }

  @OnEachPuppet
  void aRequestIsRepeatedThroughEveryStageOfARestart(PuppetVersion version) {
    for (boolean hiera : List.of(true, false)) {
      try (FakeAgent other =
          FakeAgent.answering()
              .first(FakeAgent.NO_RESPONSE, "")
              .first(503, "the agent stops")
              .first(500, "No known Consul servers")
              .first(400, "No path to datacenter \"paris\"")
              .first(429, "too many requests in progress")
              .with(PATH, ONE)) {
        String manifest = call(version, hiera, other.port(), "");
        Outcome.Compiled compiled = puppet.compile(manifest);
        assertEquals(1L, value(compiled));
        assertEquals(List.of(), compiled.warnings());
        assertEquals(6, other.requests().size());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anInvalidRequestIsNotRepeated(boolean hiera) {
    agent.first(400, "Bad request").with(PATH, ONE);
    String manifest = call(PuppetVersion.PUPPET_8, hiera, agent.port(), "");
    assertTrue(puppet.refuse(manifest).contains("status 400 (Bad request)"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyOneCatalogWaitsForAnOutage_andTheNextRestartIsAwaitedAgain(boolean hiera) {
    String outage = "No known Consul servers";
    agent.with(PATH, 500, outage);
    String manifest = call(PuppetVersion.PUPPET_8, hiera, agent.port(), "timeout: 4");
    assertTrue(puppet.refuse(manifest).contains(outage));
    int repeated = agent.requests().size();
    assertTrue(repeated > 1, repeated + " requests");
    assertTrue(puppet.refuse(manifest).contains(outage));
    assertEquals(repeated + 1, agent.requests().size());

    // Another failure shows that the agent is on its way back.
    agent.first(500, "No cluster leader").with(PATH, ONE);
    assertEquals(1L, value(puppet.compile(manifest)));
    agent.first(500, outage);
    assertEquals(1L, value(puppet.compile(manifest)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyOneCatalogWaitsTheWholeTimeoutForAStalledAgent(boolean hiera) {
    try (FakeAgent other = FakeAgent.of(FakeAgent.Behavior.SILENT)) {
      String manifest = call(PuppetVersion.PUPPET_8, hiera, other.port(), "timeout: 1.5");
      assertTrue(puppet.refuse(manifest).contains("did not answer within 1.5 s"));
      assertTrue(puppet.refuse(manifest).contains("did not answer within 1.0 s"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void laterCatalogsNameTheCauseOfASlowOutage(boolean hiera) {
    // As an agent that waits for a leader: it refuses one request, and holds the next ones.
    agent.first(500, "No cluster leader").with(PATH, FakeAgent.HELD, "");
    String manifest = call(PuppetVersion.PUPPET_8, hiera, agent.port(), "timeout: 2.5");
    assertContains(puppet.refuse(manifest), "(No cluster leader), so");
    assertContains(puppet.refuse(manifest), "(No cluster leader) less than a minute ago");
  }

  @Test
  void theFailureOfADatacenterOrOfOneRequestHidesNothingElse() {
    String remote = APP + "?dc=paris&passing&in-dns&brief&cached";
    agent
        .with(remote, 500, "No path to datacenter: server a")
        .with(APP + "?tag=x&passing&in-dns&brief", 403, "Permission denied")
        .with(PATH, ONE);
    String local =
        call(PuppetVersion.PUPPET_8, true, agent.port(), "timeout: 3, on_error: default");
    String manifest =
        "['datacenter=paris', 'tag=x'].each |$o| { lookup(\"discovery::endpoints::app?${o}\","
            + " undef, undef, []) }\n"
            + local;
    Outcome.Compiled compiled = puppet.compile(manifest);
    assertEquals(1L, value(compiled));
    assertTrue(compiled.warnings().getFirst().contains("'app' in paris"));

    int before = agent.requests().size();
    agent.with(remote, 500, "No path to datacenter: server b");
    assertEquals(1L, value(puppet.compile(manifest)));
    assertEquals(before + 3, agent.requests().size(), "the same outage is not awaited again");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theLastKnownEndpointsComeWithTheirAge(boolean hiera) {
    String remote = APP + "?dc=paris&passing&in-dns&brief&cached";
    agent
        .with(remote, ONE)
        .withHeaders(remote, "X-Consul-Knownleader: false", "X-Consul-Lastcontact: 90000");
    levelWith(PuppetVersion.PUPPET_8, agent.port(), "options: { port: %d }");
    String list =
        hiera
            ? "lookup('discovery::endpoints::app?datacenter=paris')"
            : "discovery::endpoints(app, { port => %d, dc => paris })".formatted(agent.port());
    Outcome.Compiled compiled = puppet.compile("notify { 'n': message => " + list + ".size }");
    assertEquals(1L, value(compiled));
    assertTrue(compiled.warnings().getFirst().contains("90 s ago"));
  }
}
