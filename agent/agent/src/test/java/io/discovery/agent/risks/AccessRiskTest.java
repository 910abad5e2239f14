package io.discovery.agent.risks;

import static io.discovery.api.AclApi.ADMIN;
import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.discovery.acl.Caller;
import io.discovery.acl.Emptied;
import io.discovery.acl.Permissions;
import io.discovery.agent.dns.AgentDnsCatalog;
import io.discovery.api.AclApi;
import io.discovery.api.RunningApi;
import io.discovery.api.http.EmptyAnswers;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.access.ServerIdentities;
import io.discovery.backend.clientrpc.ClientAuthorization;
import io.discovery.backend.topics.AnswerSources;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.queries.QueryTemplate;
import io.discovery.dns.Distances;
import io.discovery.federation.source.Freshness;
import io.discovery.federation.source.Source;
import io.discovery.federation.source.SourceChoice;
import io.discovery.rpc.PeerIdentity;
import io.discovery.telemetry.log.Logging;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who learns that permissions empty an answer. */
class AccessRiskTest {
  private static final String UNKNOWN = "22222222-2222-4222-8222-222222222222";
  private static final String OTHER_NODE =
      "service_prefix '' { policy = 'read' } node 'other' { policy = 'read' } ";
  private static final Topic DB = new Topic.OfService("db");

  @AutoClose private final RunningApi api = AclApi.start();
  private final List<String> log = new CopyOnWriteArrayList<>();

  @AutoClose("run")
  final Runnable listener =
      Logging.listen("warn", false, AccessControl.HIDDEN_LOG.getName()::equals, log::add);

  private int policies;

  @BeforeEach
  void aService() {
    put("catalog/register", "{'Node': 'n', 'Address': '10.0.0.9', 'Service': {'Service': 'db'}}");
  }

  private void put(String path, String body) {
    HttpResponse<String> answer =
        api.send("PUT", "/v1/" + path, body.replace('\'', '"'), "X-Consul-Token", ADMIN);
    assertStatus(200, answer);
  }

  private void anonymousHas(String rules) {
    String name = "p" + policies++;
    put("acl/policy", "{'Name': '" + name + "', 'Rules': '" + rules.replace("'", "\\'") + "'}");
    put("acl/token/" + AclToken.ANONYMOUS_ID, "{'Policies': [{'Name': '" + name + "'}]}");
  }

  private void lookUp() {
    api.access.recordDnsRead(
        new Topic.OfService("db"),
        Objects.requireNonNull(api.access.identities().dns()).withAcls(),
        api.catalog.published().snapshot());
  }

  private boolean isRisk() {
    return !AgentFaults.access(api.access, api.catalog.published().snapshot().queries())
        .names()
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      textBlock =
          """
          operator = 'read', true, true
          service_prefix '' { policy = 'read' }, true, true
          node_prefix '' { policy = 'read' }, true, true
          service_prefix '' { policy = 'deny' }, true, false
          node_prefix '' { policy = 'read' } service 'web' { policy = 'read' }, true, false
          node_prefix '' { policy = 'read' } service 'db' { policy = 'deny' } service 'web' { policy = 'read' }, true, false
          node_prefix '' { policy = 'read' } service_prefix 'd' { policy = 'read' }, false, false
          """)
  void theClientLearnsOnlyItsPermissions_andADnsTokenWithoutRulesIsARisk(
      String rules, boolean hidden, boolean risk) {
    anonymousHas(rules);
    for (String name : List.of("db", "db", "does-not-exist")) {
      HttpResponse<String> answer = api.get("/v1/health/service/" + name);
      assertStatus(200, answer);
      assertEquals(hidden, answer.headers().firstValue(EmptyAnswers.HEADER).isPresent());
    }
    lookUp();
    assertEquals(risk, isRisk());
  }

  private record Replica(CatalogAccess catalog, SourceChoice choice) implements AnswerSources {
    @Override
    public Snapshot viewForDns(Topic topic) {
      return catalog.published().snapshot();
    }

    @Override
    public Freshness freshness() {
      return choice.freshness(0);
    }

    @Override
    public CompletionStage<?> fetchForDns(Topic topic) {
      return catalog.fetch(List.of(topic));
    }
  }

  private AgentDnsCatalog dns() {
    AgentDnsCatalog dns =
        new AgentDnsCatalog(
            new Replica(api.catalog, new SourceChoice(0, Source.REPLICA, Duration.ZERO)),
            RunningApi.NO_DATACENTERS,
            api.access.identities(),
            () -> Distances.NONE,
            null);
    dns.reportTo(api.access, "servers");
    return dns;
  }

  private void poll(Topic topic) {
    new ClientAuthorization(
            api.access, (ServerIdentities) api.access.identities(), api.catalog, "servers")
        .recordPoll(
            new PeerIdentity(
                new UUID(1, 1), null, "dc1", "other", true, new Caller.Host("10.0.0.8", true)),
            "",
            topic);
  }

  private void read(String reader, String name) {
    switch (reader) {
      case "dns" -> assertNotNull(dns().registry(new Topic.OfService(name)));
      case "dns query" -> assertNotNull(dns().registry(new Topic.OfQuery(name)));
      case "poll" -> poll(new Topic.OfService(name));
      case "poll query" -> poll(new Topic.OfQuery(name));
      default -> {
        HttpResponse<String> answer = api.get("/v1/health/service/" + name);
        assertEquals("[]", answer.body().strip());
        assertFalse(answer.headers().map().toString().toLowerCase(Locale.ROOT).contains("by-acls"));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"http", "dns", "dns query", "poll", "poll query"})
  void onlyTheLogShowsThatHiddenInstancesExist_unlessARuleDeniesThem(String reader) {
    query("db", AclToken.ANONYMOUS_SECRET);
    query("empty", AclToken.ANONYMOUS_SECRET);
    anonymousHas(OTHER_NODE + "node_prefix 'N' { policy = 'deny' }");
    read(reader, "db");
    anonymousHas(OTHER_NODE + "node 'unrelated' { policy = 'deny' }");
    read(reader, "empty");
    assertEquals(List.of(), log);
    read(reader, "db");
    assertEquals(1, log.size());

    assertFalse(isRisk());
    MetricValues metrics = new MetricValues();
    api.access.collect(metrics);
    assertTrue(metrics.of(Metric.ACCESS_DENIED).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"kv/a/?recurse", "catalog/node/n"})
  void hiddenKeysAndNodesAreLogged(String path) {
    put("kv/a/b", "1");
    anonymousHas(OTHER_NODE + "key 'other' { policy = 'read' }");
    var _ = api.get("/v1/" + path);
    assertEquals(1, log.size());
  }

  @ParameterizedTest
  @CsvSource({ADMIN + ", true", "'', false"})
  @Timeout(120)
  void theMonitorHasThoseLinesOnlyForAReaderOfEverything(String token, boolean shown)
      throws IOException, InterruptedException {
    anonymousHas(OTHER_NODE + "agent_prefix '' { policy = 'read' }");
    URI monitor = URI.create("http://127.0.0.1:" + api.port() + "/v1/agent/monitor?token=" + token);
    try (HttpClient client = HttpClient.newHttpClient();
        Stream<String> lines =
            client
                .send(HttpRequest.newBuilder(monitor).build(), HttpResponse.BodyHandlers.ofLines())
                .body()) {
      read("http", "db");
      var _ = api.put("/v1/kv/denied", "");
      String first = lines.filter(it -> it.contains("access denied")).findFirst().orElseThrow();
      assertEquals(shown, first.contains("lookup of"), first);
    }
  }

  @Test
  void whatAgentsReadWithoutALookupIsNotReported() {
    put(
        "catalog/register",
        "{'Node': 'n', 'Address': '10.0.0.9', 'Service': {'Service': 'servers'}}");
    read("dns", "servers");
    read("poll", "servers");
    poll(new Topic.OfNode("n"));
    assertEquals(List.of(), log);
    assertFalse(isRisk());
  }

  @Test
  void recordingACachedAnswerAllocatesNothing() {
    Emptied found = Emptied.of(api.catalog.published().snapshot(), DB, Permissions.BuiltIn.NONE);
    Runnable hit = api.access.recorder("client", null, found);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    int hits = 20_000;
    long bytes = 0;
    // The first round links the code.
    for (int round = 0; round < 2; round++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      for (int i = 0; i < hits; i++) {
        hit.run();
      }
      bytes = threads.getCurrentThreadAllocatedBytes() - before;
    }
    assertEquals(0, bytes / hits);
  }

  @Test
  void anUnknownDnsTokenIsARiskUntilItIsReplaced() throws IOException {
    api.access.tokens().set(AgentTokens.Kind.DNS, UNKNOWN);
    lookUp();
    assertTrue(isRisk());
    api.access.tokens().set(AgentTokens.Kind.DNS, ADMIN);
    assertFalse(isRisk());
  }

  private void query(String service, String secret) {
    PreparedQuery query =
        new PreparedQuery(
            "id-" + service,
            service,
            "",
            "",
            new QueryTemplate(false, "", false),
            QuerySelection.ofHealth(service, false, List.of()),
            "",
            0,
            "");
    var _ =
        CommandFailure.await(
            api.catalog.submit(
                new QueryCommands.Create(query.withTokenHash(AclToken.hash(secret)))));
  }

  @Test
  void theUnknownTokenOfAQueryIsARisk() {
    query("db", UNKNOWN);
    assertTrue(isRisk());
    put("acl/token", "{'SecretID': '" + UNKNOWN + "'}");
    assertFalse(isRisk());
  }
}
