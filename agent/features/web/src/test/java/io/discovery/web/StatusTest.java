package io.discovery.web;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.FeatureAgent;
import io.discovery.api.RunningApi;
import io.discovery.api.json.Json;
import io.discovery.api.model.InstanceHealthJson;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.Weights;
import io.discovery.command.VerbRun;
import io.discovery.fixtures.Await;
import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.AlertPart;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.RollingPart;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The list of problems, as {@code discovery status} prints it. */
class StatusTest {
  @AutoClose
  private final RunningApi api =
      new RunningApi(RunningApi.ACCESS, (parts, _) -> List.of(new WebFeature.Page(parts)));

  StatusTest() {
    api.catalog.add(List.of(new AlertPart(), new RollingPart()));
  }

  /** The first letter of a node is its rack. */
  private void register(String node, String members) {
    String body =
        "{'Node': '%s', 'Address': '192.0.2.1', 'NodeMeta': {'rack': '%s', 'os': 'linux'}, %s}"
            .formatted(node, node.charAt(0), members);
    assertEquals("true", api.put("/v1/catalog/register", body.replace('\'', '"')).body().strip());
  }

  private void instance(String node, String service, String status) {
    register(node, "'Service': {'Service': '%s'}".formatted(service));
    check(node, service, "c" + service, status, "it is " + status);
  }

  private void check(String node, String service, String id, String status, String output) {
    register(
        node,
        "'Check': {'Name': '%s', 'ServiceID': '%s', 'Status': '%s', 'Output': '%s'}"
            .formatted(id, service, status, output));
  }

  private void apply(Command command) {
    assertTrue(
        api.catalog.submit(command).toCompletableFuture().join().result()
            instanceof Command.Result.Done,
        command::toString);
  }

  private void shutDown(String node, String service) {
    apply(new ExpectedCommands.Declare(node, List.of(service), /* autoscaled= */ false));
    apply(new Command.DeregisterNode(node));
  }

  private String status(int expected, String... options) {
    VerbRun run =
        VerbRun.of(
            new WebFeature(), "status -timeout=50s -http-addr=127.0.0.1:" + api.port(), options);
    assertEquals(expected, run.status(), run::toString);
    return run.out();
  }

  /** Compares the lines without details and marks. */
  private void assertList(int exit, String... lines) {
    assertEquals(
        List.of(lines),
        status(exit)
            .lines()
            .filter(each -> !each.startsWith(" "))
            .map(each -> each.replaceAll(" \\[.*", "").replaceAll(" +", " "))
            .toList());
  }

  private static void assertHas(String text, String part) {
    assertContains(text, part);
  }

  @Test
  void aDeadRackIsOneEntry_andTheServiceThatHasLostMostIsFirst() {
    for (int i = 0; i < 8; i++) {
      instance("a" + i, "web", i == 0 ? "critical" : "passing");
      instance("b" + i, "web", "passing");
      check("a" + i, "", "serfHealth", "critical", "");
      instance("b" + i, "queue", i < 7 ? "critical" : "passing");
      instance("b" + i, "cache", i < 1 ? "critical" : "passing");
    }
    assertList(
        1,
        "WARNING: 3 services are degraded, 8 machines are down",
        "degraded queue is degraded: 1 of 8 instances in DNS",
        "degraded 8 machines are down",
        "degraded cache is degraded: 7 of 8 instances in DNS");
    assertHas(status(1), "a0, a1, a2 and 5 more; all that have rack=a");
    instance("a1", "db", "passing");
    assertHas(status(2), "machines are down\ncritical     db is down: 8 machines are down");
  }

  @Test
  void aMachineWithAFailingServiceIsNotHealthy() {
    instance("a", "web", "critical");
    assertHas(api.get("/v1/overview/nodes").body(), "\"a\",\"Status\":\"degraded\"");
    assertHas(api.get("/v1/overview").body(), "\"Nodes\":{\"total\":2,\"passing\":1,");
  }

  @Test
  void anAbsentInstanceIsAProblemUntilItIsRetired() {
    instance("a", "db", "passing");
    instance("b", "db", "passing");
    assertList(0, "OK: All 2 services are healthy");
    shutDown("a", "db");
    assertList(
        1, "WARNING: 1 service is degraded, 1 machine is down", "degraded machine a is down");
    shutDown("b", "db");
    apply(new ExpectedCommands.Retire("a", "kim"));
    assertList(
        2,
        "CRITICAL: 1 service is down, 1 machine is down",
        "critical db is down: machine b is down");
    assertHas(api.get("/v1/overview/services").body(), "\"db\",\"Status\":\"critical\"");
    assertHas(api.get("/v1/overview/nodes").body(), "\"Instances\":1,\"Absent\":true");
    apply(new ExpectedCommands.Retire("b", "kim"));
    assertList(0, "OK: The only service is healthy");
  }

  @Test
  void aShutdownInMaintenanceIsPlanned() {
    instance("a", "db", "passing");
    register(
        "a", "'Check': {'Name': '_node_maintenance', 'Type': 'maintenance', 'Status': 'critical'}");
    assertHas(status(0), "machine a is in maintenance");
    shutDown("a", "db");
    assertHas(status(0), "machine a is down in maintenance");
  }

  @Test
  void aProtectThresholdHidesNoOutage() {
    register("a", "'Service': {'Service': 'web', 'Meta': {'protect_threshold': '50'}}");
    check("a", "web", "c", "critical", "");
    assertHas(status(2), "web is down: 1 of 1 instance in DNS, only because of protect_threshold");
  }

  @Test
  void faultsOfDiscoveryAreNamedByWhatIsBroken() {
    instance("a", "discovery-templates", "critical");
    // The agent of b is older, and has the names only in its output.
    register(
        "a",
        "'Service': {'Service': '%s', 'Meta': {'datacenter': 'paris'}}".formatted(Risk.SERVICE));
    check("a", Risk.SERVICE, Risk.DATACENTER.checkId(), "warning", "Other words: why.");
    instance("b", Risk.SERVICE, "passing");
    check("b", Risk.SERVICE, Risk.DATACENTER.checkId(), "warning", "paris: Why.");
    apply(
        new AlertCommands.Delivery(
            "m", "chat", false, new AlertState.Failure("chat", "refused", 1)));
    assertStatus(200, api.put("/v1/kv/discovery/expected/b", "mail"));
    assertList(
        1,
        "WARNING: 4 problems need attention",
        "warning templates are stuck on a",
        "warning notifications do not reach chat",
        "warning mail: declared by Puppet on b, but not registered",
        "warning another datacenter is unavailable (paris)");
  }

  @Test
  void aHeldChangeIsPlannedWork_andAFailedTurnAProblemAlthoughItsChecksPass() {
    api.catalog.clusterTime.set(System.currentTimeMillis());
    instance("a", "web", "passing");
    for (Turn.State state : List.of(Turn.State.PENDING, Turn.State.WAITING, Turn.State.FAILED)) {
      assertHas(status(0), state == Turn.State.WAITING ? "changes on a are held" : "OK: All 2");
      Turn.Request turn =
          new Turn.Request("t", List.of("web"), false, state, "kim", "", 1, "exit 1");
      apply(
          new RollingCommands.Declare(
              "a", RollingState.in(state()).of("a").version(), List.of(turn)));
    }
    assertHas(status(1), "web: the turn of a has failed");
  }

  @Test
  void aFailedTurnIsOneEntryWithItsServicesAndItsEffects() {
    for (String service : List.of("api", "web")) {
      instance("a", service, "passing");
      instance("b", service, "passing");
    }
    for (Turn.State state : List.of(Turn.State.WAITING, Turn.State.FAILED)) {
      Turn.Request turn =
          new Turn.Request("t", List.of("api", "web"), false, state, "kim", "", 1, "exit 1");
      apply(
          new RollingCommands.Declare(
              "a", RollingState.in(state()).of("a").version(), List.of(turn)));
    }
    assertList(
        1, "WARNING: 1 problem needs attention", "warning api, web: the turn of a has failed");
    instance("a", "web", "critical");
    register("a", "'Service': {'Service': 'runs'}");
    instance("b", "runs", "passing");
    register(
        "a",
        "'Check': {'Name': 'run', 'ServiceID': 'runs', 'Type': 'puppet', 'Status': 'critical'}");
    assertList(
        1,
        "WARNING: 1 service is degraded",
        "degraded web is degraded: 1 of 2 instances in DNS; the turn of a has failed");
    assertHas(api.get("/v1/overview").body(), "\"Rollouts\":[\"api\",\"web\"]");
  }

  @Test
  void anInstanceKnowsWhatItsServiceHasWithoutIt() {
    instance("a", "db", "passing");
    register("a", "'Service': {'Service': 'db', 'ID': 'db2'}");
    instance("b", "db", "passing");
    shutDown("b", "db");
    byte[] body =
        api.get(InstanceHealthJson.PATH + "?service=DB").body().getBytes(StandardCharsets.UTF_8);
    assertEquals(
        List.of("a passing checked 1 0", "a passing unchecked 1 0", "b critical absent 2 2"),
        Json.readList(body, InstanceHealthJson.class).stream()
            .map(it ->
                "%s %s %s %d %d"
                    .formatted(
                        it.node(),
                        it.status(),
                        it.absent() ? "absent" : it.unchecked() ? "unchecked" : "checked",
                        it.healthyOthers(),
                        it.healthyElsewhere()))
            .toList());
  }

  @ParameterizedTest
  @CsvSource({"web, 0, Nothing has failed", "other, 1, 1 service is degraded"})
  void aDrainedInstanceFailsAsPlanned_unlessItHadFailedBeforeThePuppetRun(
      String served, int exit, String headline) {
    instance("b", "web", "passing");
    instance("a", "web", "critical");
    Check drain =
        new Check("drain", "", CheckStatus.PASSING, "", "", "web", "", List.of(), Check.WEIGHT, 0);
    Service web = Service.of("web", "web", 80).withWeights(new Weights(0, 0));
    Node node = Objects.requireNonNull(state().registry().findNode("a")).node().value();
    apply(new Command.Register(node, false, List.of(web), List.of(drain)));
    Turn.Run run = new Turn.Run(List.of(served), 1, "", List.of(), false);
    Turn.Request turn =
        new Turn.Request("t", List.of("web"), false, Turn.State.WAITING, "Puppet", "", 1, "", run);
    apply(new RollingCommands.Declare("a", 0, List.of(turn)));
    assertHas(status(exit), headline);
  }

  private Snapshot state() {
    return api.catalog.published().snapshot();
  }

  @Test
  void anOpenIncidentIsListedOnce_andItsAcknowledgementHidesNothing() {
    instance("a", "web", "critical");
    Incident open =
        new Incident(
            "1",
            Incident.Kind.SERVICE,
            List.of("a\tweb"),
            List.of("web"),
            List.of(),
            1,
            new Incident.LastMessage("web is flapping", false, 1, 1),
            new Incident.Acknowledgement("kim", "known", 1));
    apply(new AlertCommands.Decide(0, List.of(open), List.of(), List.of()));
    assertList(2, "CRITICAL: 1 service is down", "critical web is down: 0 of 1 instance in DNS");
    assertHas(status(2), ", acknowledged]");
    instance("a", "web", "passing");
    assertHas(status(1), "Last message: web is flapping");
  }

  @Test
  void anyNumberOfProblemsFitsOneScreen_andHasNoPerformanceData() {
    for (int i = 0; i < 23; i++) {
      instance("a", "s" + i, "passing");
      check("a", "s" + i, "c" + i, "critical", "slow\\n| time=9s");
      assertTrue(status(2).lines().count() <= 22);
    }
    assertHas(status(2), "Not shown: 3 problems. Use -all.");
    assertHas(status(2, "-all"), "a: slow / time=9s");
    assertHas(status(2, "-format=json"), "\"Name\": \"s22\"");
  }

  @Test
  void withoutALeaderNothingIsKnownToBeHealthy() {
    ProblemList list =
        ProblemList.of(
            new ProblemList.View(state(), /* hasLeader= */ false, /* whole= */ true, 0),
            new HealthSummary(state(), /* onlyPassing= */ false),
            new HealthTimeline());
    assertEquals(HealthSummary.Status.CRITICAL, list.status());
  }

  @Test
  void aMistakeOrARefusalIsUnknown() {
    assertEquals("", status(3, "-nonsense"));
    assertHas(status(3, "-format=xml"), "UNKNOWN: Unknown format");
    assertHas(status(3, "-datacenter=nowhere", "-format=json"), "\"Status\": \"unknown\"");
  }

  @Test
  void aClientThatMayNotReadAllGetsNoOkAndNoHiddenName(@TempDir Path data) {
    try (FeatureAgent agent = FeatureAgent.withAcls(new WebFeature(), data)) {
      agent.put(
          "/v1/catalog/register",
          "{'Node': 'a', 'Address': '192.0.2.1', 'Service': {'Service': 'vault'}}");
      Await.result(
          agent.api.catalog.submit(
              new ExpectedCommands.Declare("a", List.of("vault"), /* autoscaled= */ false)));
      Await.result(agent.api.catalog.submit(new Command.DeregisterNode("a")));
      String nodes = "node_prefix '' { policy = 'read' } ";
      String all = agent.token(nodes + "service_prefix '' { policy = 'read' }");
      assertHas(status(2, agent.addressOption(), "-token=" + all), "vault is down");
      assertHas(status(3, agent.addressOption()), "you may not read all");
      assertFalse(
          status(3, agent.addressOption(), "-token=" + agent.token(nodes), "-format=json")
              .contains("vault"));
    }
  }

  @Test
  void aMachineThatTheServersRefuseIsNotCalledUnreachable() {
    instance("a", "db", "passing");
    Check revoked = SerfHealth.FAILED.check("the certificate of a is revoked");
    apply(
        new Command.Register(
            Node.ofAgent("a", "", "192.0.2.1"), true, List.of(), List.of(revoked)));
    assertHas(status(2), "db is down: machine a is refused by the servers");
    assertHas(status(2), revoked.notes());
  }
}
