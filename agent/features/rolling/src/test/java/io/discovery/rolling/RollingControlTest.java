package io.discovery.rolling;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static io.discovery.rolling.part.Turn.State.DONE;
import static io.discovery.rolling.part.Turn.State.FAILED;
import static io.discovery.rolling.part.Turn.State.PENDING;
import static io.discovery.rolling.part.Turn.State.WAITING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.AclApi;
import io.discovery.api.FeatureAgent;
import io.discovery.command.VerbRun;
import io.discovery.document.text.Phrases;
import io.discovery.rolling.part.Doubt;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The subcommands for operators, by the section "Control" of docs/operate/rolling.md. */
@Timeout(120)
class RollingControlTest {
  @AutoClose private final FeatureAgent agent;
  private final OtherMachines others;

  RollingControlTest(@TempDir Path data) {
    agent = FeatureAgent.withAcls(new RollingFeature(), data);
    others = new OtherMachines(agent);
    others.register("web1", "web2", "web3", "web4");
  }

  private VerbRun as(String token, String words) {
    return VerbRun.of(
        new RollingFeature(), "rolling " + words, agent.addressOption(), "-token=" + token);
  }

  private VerbRun rolling(String words) {
    return as(AclApi.ADMIN, words);
  }

  /** Without the times. */
  private List<String> status() {
    return rolling("status").succeeds().replaceAll("\\d{4}-\\S+Z", "TIME").lines().toList();
  }

  private Turn.State stateOf(String node) {
    return RollingState.in(agent.parts().state()).of(node).turns().getFirst().state();
  }

  @Test
  void theStatusHasTheProgress_andThenTheOpenTurnsWithTheHolderFirst() {
    assertEquals(List.of("No restart is in progress or pending."), status());
    others.declare("web1", WAITING, DONE);
    others.declare("web4", PENDING);
    others.declare("web3", WAITING);
    others.declare("web2", WAITING);
    String obstacle = "    web is allowed to have 1 of 4 instances unavailable, and web3 restarts";
    assertEquals(
        List.of(
            "web: 1 of 4 restarted, waiting for web3, 2 pending",
            "  web3: restart in progress since TIME, by alice (update)",
            "  web4: restart pending since TIME, by alice (update)",
            obstacle,
            "  web2: restart waiting since TIME, by alice (update)",
            obstacle),
        status());
  }

  @Test
  void eachMachineOfARolloutIsDoneHasAnOpenTurnOrHasNotBegun() {
    others.declare("web1", WAITING, DONE);
    others.declare("web3", WAITING);
    RollingJson.RolloutJson web = new Rollouts(agent.parts()).status(0).rollouts().getFirst();
    assertEquals(List.of("web1"), web.done());
    assertEquals(List.of("web3"), web.turns().stream().map(RollingJson.TurnJson::node).toList());
    assertEquals(List.of("web2", "web4"), web.notBegun());

    others.setStatus("web2", "critical");
    agent.put(
        "/v1/catalog/register",
        "{'Node': 'web1', 'Address': '192.0.2.1', 'Check': {'Name': 'serfHealth', 'Status':"
            + " 'critical'}}");
    web = new Rollouts(agent.parts()).status(0).rollouts().getFirst();
    assertEquals(List.of(List.of("web1"), List.of("web2")), List.of(web.down(), web.failing()));
  }

  @Test
  void aCompleteRolloutIsShownForAnHour_andAnOpenOneAlways() {
    others.declare("web1", WAITING, DONE);
    long end = agent.parts().state().clusterTime();
    assertEquals(1, rolloutsAt(end + Duration.ofMinutes(59).toMillis()));
    assertEquals(0, rolloutsAt(end + Duration.ofMinutes(61).toMillis()));
    others.declare("web2", PENDING);
    assertEquals(1, rolloutsAt(end + Duration.ofDays(30).toMillis()));
  }

  private int rolloutsAt(long millis) {
    return new Rollouts(agent.parts()).status(millis).rollouts().size();
  }

  @Test
  void aPauseHoldsUpTurnsAndNamesItsAuthor_untilItIsResumed() {
    rolling("pause -service web -author bob -reason freeze").succeeds();
    others.declare("web1", WAITING);
    assertEquals(WAITING, stateOf("web1"));
    assertEquals(
        List.of(
            "Paused since TIME for web by bob: freeze", "web: 0 of 4 restarted, 1 pending, paused"),
        status().subList(0, 2));
    rolling("resume -service web").succeeds();
    assertEquals(Turn.State.HELD, stateOf("web1"));
  }

  @Test
  void anAllowedOutageGrantsEveryTurnForAnHour() {
    List<String> nodes = List.of("web1", "web2", "web3", "web4");
    nodes.forEach(node -> others.declare(node, WAITING));
    rolling("allow").succeeds();
    long now = agent.parts().state().clusterTime();
    RollingJson.StatusJson status = new Rollouts(agent.parts()).status(now);
    assertEquals(
        "0 of 4 restarted, waiting for web1, web2, web3 and 1 more",
        status.rollouts().getFirst().summary());
    long end = now + Duration.ofHours(1).toMillis();
    assertEquals(Phrases.time(end), status.allowances().getFirst().until());
    assertEquals(List.of(), new Rollouts(agent.parts()).status(end).allowances());
  }

  @Test
  void aFailedTurnShowsInStatusAndWhy_untilItIsReleased() {
    others.declare("web1", WAITING, FAILED);
    others.declare("web2", WAITING);
    others.declare("web3", PENDING);
    assertEquals(
        List.of("  web1: restart failed since TIME, by alice (update)", "    check c: refused"),
        status().subList(1, 3));
    String why = agent.get("/v1/agent/why/web");
    assertContains(
        why,
        "web1 has not come back from its restart, and keeps its slot",
        "a restart of web3 has been pending since");
    rolling("release web1 -service web -reason hardware").succeeds();
    assertEquals(Turn.State.HELD, stateOf("web2"));
    assertFalse(status().toString().contains("web1"));
  }

  @Test
  void aWaitEndsWithTheResultOfTheRollout() {
    others.declare("web1", PENDING);
    assertEquals(75, rolling("status -wait 0s").status());
    agent.registerLocal("{'Name': 'cache'}");
    rolling("status -wait 1h -service cache").succeeds();
    rolling("status -wait 1h -service wbe").fails(1, "There is no service \"wbe\"");

    others.declare("web1", WAITING, FAILED);
    VerbRun failed = rolling("status -wait 1h -service WEB");
    assertEquals(1, failed.status());
    assertContains(failed.out(), "check c: refused");

    others.declare("web1", DONE);
    String json = rolling("status -wait 1h -format json").succeeds();
    assertEquals(agent.get("/v1/rolling/status?pretty").strip(), json.strip());
  }

  @Test
  void aLostRoleFailsAWaitOnlyIfItHoldsAnotherMachine() {
    others.declareChange("web1", FAILED, Doubt.REMOVED);
    rolling("status -wait 0s").succeeds();
    others.declareChange("web2", PENDING);
    assertEquals(1, rolling("status -wait 0s").status());
  }

  @Test
  void aMachineAsksOnlyForItsOwnPermit() {
    String query = "?turn=t&token=" + agent.token("node 'web1' { policy = 'write' }");
    assertStatus(200, agent.api.put("/v1/rolling/permit/web1" + query, ""));
    var denied = agent.api.put("/v1/rolling/permit/web2" + query, "");
    assertStatus(403, denied);
    assertEquals(List.of("permission-denied"), denied.headers().allValues("X-Discovery-Refusal"));
  }

  @Test
  void aDecisionWithoutEffectIsRefused() {
    long index = agent.parts().state().index();
    rolling("pause -service wbe").fails(1, "There is no service \"wbe\"");
    rolling("allow -service wbe").fails(1, "There is no service \"wbe\"");
    rolling("allow -for 25h").fails(1, "up to 24h");
    rolling("allow -for soon").fails(2, "is not a duration");
    assertEquals(index, agent.parts().state().index());
    rolling("resume").fails(1, "There is no such pause");
    rolling("accept").fails(2, "Specify the service");
    rolling("pause web db").fails(2, "Unmatched argument");
    rolling("pause  -reason unset").fails(2, "Unmatched argument");
    rolling("pause web").succeeds();
    rolling("allow web -disable").fails(1, "would also end another decision");
    rolling("pause -disable web").succeeds();
    rolling("release web1").fails(1, "There is no such turn");
  }

  @Test
  void decisionsNeedTheDocumentedPermissions() {
    others.declare("web1", WAITING);
    others.declare("web2", WAITING);
    String operator = agent.token("operator = 'write'");
    String machine = agent.token("node 'web1' { policy = 'write' }");
    for (String verb : List.of("pause", "allow", "resume")) {
      as(machine, verb).fails(1, "Permission denied");
      as(operator, verb).succeeds();
    }
    as(machine, "status").fails(1, "Permission denied");
    as(machine, "release web2").fails(1, "Permission denied");
    as(machine, "release web1").succeeds();
  }

  @Test
  void whatHoldsUpATurnIsToldOnlyToThoseWhoMayReadTheOtherNodes() {
    others.declare("web1", WAITING);
    others.declare("web2", WAITING);
    String target = "/v1/rolling/node/web2?explain";
    assertTrue(agent.get(target).contains("web1 restarts"));
    String token = "&token=" + agent.token("node 'web2' { policy = 'write' }");
    HttpResponse<String> own = agent.api.get(target + token);
    assertStatus(200, own);
    assertLacks(own.body(), "web1");
    assertStatus(403, agent.api.get("/v1/rolling/node/web1?explain" + token));
  }
}
