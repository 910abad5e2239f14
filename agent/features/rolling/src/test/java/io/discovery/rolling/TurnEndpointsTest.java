package io.discovery.rolling;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.FeatureAgent;
import io.discovery.api.json.Json;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.fixtures.Await;
import io.discovery.localstate.intervention.Intervention;
import io.discovery.rolling.RollingJson.LocalTurnJson;
import io.discovery.rolling.core.LocalTurn.Phase;
import io.discovery.rolling.part.Turn;
import io.discovery.runtime.Scheduler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of a turn on its machine, with the real local state and a TTL check. */
@Timeout(120)
class TurnEndpointsTest {
  private static final String ROUTES = "/v1/agent/rolling/";
  private static final String TIMES = "&grace=0s&timeout=1h";
  private static final Intervention.Key WEIGHT =
      new Intervention.Key(Intervention.Kind.WEIGHT, "web");

  private final Path data;
  @AutoClose private FeatureAgent agent;

  TurnEndpointsTest(@TempDir Path data) {
    this.data = data;
    agent = start(data);
    agent.registerLocal("{'Name': 'web', 'Check': {'TTL': '1h'}}");
    report(CheckStatus.PASSING);
  }

  private static FeatureAgent start(Path data) {
    // A stored turn that saw no other instance would end its drain.
    return new FeatureAgent(
        new RollingFeature(), data, it -> new OtherMachines(it).register("web2"));
  }

  private void report(CheckStatus status) {
    Await.result(agent.local().report("service:web", status, "reported"));
  }

  private LocalTurnJson put(String target) {
    byte[] answer = agent.put(ROUTES + target, "").getBytes(StandardCharsets.UTF_8);
    return Json.read(answer, LocalTurnJson.class);
  }

  private LocalTurnJson step(String id, String step) {
    return put("turn/" + id + "?step=" + step);
  }

  private LocalTurnJson await(String id, Phase phase) {
    return Await.value(() -> step(id, "await"), turn -> turn.phase() == phase);
  }

  /** Returns the id of a turn whose command runs. */
  private String running(String query) {
    String id = put("begin?" + query).id();
    var _ = await(id, Phase.READY);
    assertEquals(Phase.RUNNING, step(id, "start").phase());
    return id;
  }

  private void refused(int status, String target, String reason) {
    HttpResponse<String> response = agent.api.put(ROUTES + target, "");
    assertEquals(status, response.statusCode(), () -> target + ": " + response.body());
    assertContains(response.body(), reason);
  }

  /** Weight and author, if the weight of {@code web} is not that of its definition. */
  private List<String> weight() {
    return agent.local().view().interventions().stream()
        .map(each -> each.weight() + " by " + each.author())
        .toList();
  }

  private void operatorSetsWeight(int weight) {
    Await.result(
        agent
            .local()
            .intervene(new Intervention(WEIGHT, weight, "", "bob", 0, Intervention.NO_EXPIRY)));
  }

  @Test
  void aBadRequestBeginsNoTurn() {
    refused(400, "begin?reboot&service=web" + TIMES, "either ?service=ID or ?reboot");
    refused(400, "begin?" + TIMES, "either ?service=ID or ?reboot");
    refused(400, "begin?service=wbe" + TIMES, "no service with the id \"wbe\"");
    refused(400, "begin?service=web&timeout=1m", "Invalid grace");
    refused(400, "begin?service=web&grace=-1s&timeout=1m", "Invalid grace");
    refused(400, "begin?service=web&grace=1s&timeout=25h", "Invalid timeout");
    refused(400, "change?service=&run-age=1s&catalog-age=1s" + TIMES, "?service=ID");
    refused(400, "change?service=web&run-age=1s" + TIMES, "Invalid catalog-age");
    refused(404, "turn/unknown?step=start", "no such turn");
    assertEquals("[]", agent.get("/v1/agent/rolling").strip());
  }

  @Test
  void aSecondCommandOrAnUnknownStepLeavesTheTurnAsItIs() {
    String id = running("service=web&author=alice" + TIMES);
    refused(409, "begin?reboot" + TIMES, "the restart of web by alice is in progress");
    refused(400, "turn/" + id + "?step=skip", "Invalid step");
    refused(400, "turn/" + id + "?step=report", "Invalid report");
    assertEquals(Phase.RUNNING, step(id, "await").phase());
  }

  @Test
  void aTtlCheckNeedsANewReport_andTheDrainLastsUntilThen() {
    String id = running("service=web" + TIMES);
    assertEquals(Phase.CHECKING, step(id, "succeed").phase());
    assertEquals(Phase.CHECKING, step(id, "await&phase=checking&wait=300ms").phase());
    assertEquals(List.of("0 by discovery rolling"), weight());
    assertTrue(agent.feature().needsNode());
    report(CheckStatus.PASSING);
    var _ = await(id, Phase.DONE);
    assertEquals(List.of(), weight());
    assertFalse(agent.feature().needsNode());
  }

  @Test
  void aFailedTurnLastsUntilTheInstanceIsAsHealthyAsBefore() {
    String id = running("service=web&grace=0s&timeout=0s");
    var _ = step(id, "succeed");
    assertTrue(await(id, Phase.FAILED).problem().contains("has no new result"));
    report(CheckStatus.WARNING);
    assertEquals(Phase.FAILED, step(id, "await").phase());
    assertEquals(Map.of("web", 1.0), agent.metric(RollingFeature.TURN_FAILED));
    assertTrue(agent.get("/v1/agent/why/web").contains("has not come back from its restart"));
    report(CheckStatus.PASSING);
    var _ = await(id, Phase.DONE);
    assertEquals(Map.of(), agent.metric(RollingFeature.TURN_FAILED));
  }

  @Test
  void afterAFailedCommandACriticalCheckFailsTheTurnAtOnce() {
    String id = running("service=web" + TIMES);
    var _ = step(id, "fail");
    report(CheckStatus.CRITICAL);
    assertEquals("check service:web: reported", await(id, Phase.FAILED).problem());
  }

  @Test
  void aTurnGivesUpIfAnotherInstanceFailsDuringTheGracePeriod() {
    String id = put("begin?service=web&grace=1h&timeout=1h").id();
    var _ = await(id, Phase.DRAINING);
    new OtherMachines(agent).setStatus("web2", "critical");
    assertTrue(
        await(id, Phase.PENDING).problem().contains("another instance has become unavailable"));
    assertEquals(List.of(), weight());
    assertEquals(Set.of("web"), agent.metric(RollingFeature.TURN_PENDING).keySet());
    assertTrue(agent.get("/v1/agent/why/web").contains("has been pending since"));
  }

  @Test
  void aDrainOfAnOperatorOutlastsTheTurn() {
    operatorSetsWeight(0);
    String id = running("service=web" + TIMES);
    var _ = step(id, "succeed");
    report(CheckStatus.PASSING);
    var _ = await(id, Phase.DONE);
    assertEquals(List.of("0 by bob"), weight());
  }

  @Test
  void aWeightThatHasExpiredDuringTheTurnDoesNotReturn() {
    Drains drains =
        new Drains(agent.local(), List.of(new Intervention(WEIGHT, 5, "", "bob", 0, 1000)));
    Await.result(
        agent
            .local()
            .intervene(
                new Intervention(WEIGHT, 0, "", Check.TURN_AUTHOR, 0, Intervention.NO_EXPIRY)));
    Await.result(drains.set(Map.of(), 1000));
    assertEquals(List.of(), weight());
  }

  @Test
  void aTurnAndTheWeightThatItHasReplacedOutlastARestartOfTheAgent() {
    operatorSetsWeight(5);
    String id = running("service=web" + TIMES);
    agent.close();
    agent = start(data);
    assertTrue(agent.feature().needsNode());
    assertEquals(List.of("0 by discovery rolling"), weight());
    assertEquals(Phase.CHECKING, step(id, "succeed").phase());
    report(CheckStatus.PASSING);
    var _ = await(id, Phase.DONE);
    assertEquals(List.of("5 by bob"), weight());
  }

  @Test
  void aRestartOfTheAgentKeepsTheTimesOfATurn() {
    assertEquals(Phase.CHECKING, step(running("service=web" + TIMES), "succeed").phase());
    TurnFile.Content stored = new TurnFile(data).read();
    agent.close();
    agent = start(data);
    var _ = step(stored.checkingSince().keySet().iterator().next(), "drain");
    assertEquals(stored, new TurnFile(data).read());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{\"Turns\": [", "[]", "{\"Turns\": [{\"Phase\": \"NEWER\"}]}"})
  void aDamagedFileOfTurnsBlocksNoFurtherTurn(String content) throws IOException {
    agent.close();
    Files.writeString(data.resolve("rolling.json"), content);
    agent = start(data);
    assertFalse(agent.feature().needsNode());
    var _ = running("service=web" + TIMES);
  }

  @Test
  void aCommandMayNotStartWhileItsTurnCannotBeStored() throws IOException {
    String id = put("begin?service=web" + TIMES).id();
    var _ = await(id, Phase.READY);
    Path file = data.resolve("rolling.json");
    Files.delete(file);
    Files.createDirectory(file);
    refused(500, "turn/" + id + "?step=start", "the turn cannot be stored");
    Files.delete(file);
    var _ = step(id, "await");
    assertTrue(Files.isRegularFile(file), "the next step stores the turn");
  }

  @Test
  void aRebootAwaitsNeitherACriticalInstanceNorTheAgentsRisks() {
    agent.registerLocal("{'Name': 'discovery-risks'}");
    agent.registerLocal("{'Name': 'broken', 'Check': {'TTL': '1h'}}");
    String id = put("begin?reboot" + TIMES).id();
    assertEquals(List.of("broken", "discovery-risks", "web"), await(id, Phase.READY).services());
    assertEquals(List.of("web"), new TurnFile(data).read().turns().getFirst().order().awaited());
  }

  @Test
  void onlyAClientThatMayWriteTheServiceTakesItsTurn(@TempDir Path other) {
    agent.close();
    agent = FeatureAgent.withAcls(new RollingFeature(), other);
    agent.registerLocal("{'Name': 'web'}");
    String db = "&token=" + agent.token("service 'db' { policy = 'write' }");
    String web = "&token=" + agent.token("service 'web' { policy = 'write' }");
    refused(403, "begin?service=web" + TIMES + db, "Permission denied");
    refused(403, "begin?reboot" + TIMES + web, "Permission denied");
    String id = running("service=web" + TIMES);
    refused(403, "turn/" + id + "?step=succeed" + db, "Permission denied");
    assertStatus(200, agent.api.put(ROUTES + "turn/" + id + "?step=await" + web, ""));
  }

  @Test
  void anAgentConnectsOnlyToAnInstanceInATurn() throws IOException {
    String connect = ConnectEndpoint.PATH + "?of=web2&id=web";
    try (ServerSocket program = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      agent.put(
          "/v1/catalog/register",
          "{'Node': 'web2', 'Address': '127.0.0.1', 'Service': {'Service': 'web', 'Port': %d}}"
              .formatted(program.getLocalPort()));
      new OtherMachines(agent).declare("web2", Turn.State.PENDING);
      assertStatus(404, agent.api.send("GET", connect, ""));
      new OtherMachines(agent).declare("web2", Turn.State.WAITING);
      assertTrue(agent.get(connect).contains("\"Failure\":\"\""), () -> agent.get(connect));
    }
  }

  @Test
  void anAddressThatMeansTheConnectingMachineOrItsLinkIsNotTried() {
    InetAddress own = InetAddress.ofLiteral("192.0.2.1");
    for (String address : List.of("127.0.0.1", "::1", "0.0.0.0", "fe80::1")) {
      assertFalse(ConnectEndpoint.isOfAnotherMachine(InetAddress.ofLiteral(address), own));
    }
  }

  @Test
  void anInstanceThatHasFailedRecentlyIsNotStable() {
    LocalHealth health = new LocalHealth(agent.parts(), Scheduler.SYSTEM);
    assertEquals(List.of("web"), health.stable());
    report(CheckStatus.CRITICAL);
    report(CheckStatus.PASSING);
    assertEquals(List.of(), health.stable());
  }
}
