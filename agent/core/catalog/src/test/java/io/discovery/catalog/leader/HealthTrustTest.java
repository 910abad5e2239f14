package io.discovery.catalog.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.StateSize;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.apply.StateSizeLimit;
import io.discovery.catalog.leader.Reconciliation.Agent;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.values.FeatureLevel;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whose health is believed, with the leader's reconciliation on a real catalog. */
class HealthTrustTest {
  private static final List<String> ALL = List.of("a", "b", "c", "d");

  private final Set<String> failed = new HashSet<>();
  private final Set<String> left = new HashSet<>();
  private final Set<String> heard = new HashSet<>(ALL);
  private List<String> members = ALL;
  private AgentContacts contacts = new AgentContacts();
  private final Set<String> stalling = new HashSet<>();

  /** The command that each agent repeats in vain. */
  private final Map<String, Command> refused = new HashMap<>();

  private HealthTrust trust = new HealthTrust(Duration.ofDays(3), "consul");
  private Snapshot state = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.SUPPORTED);
  private long wakeAt;
  private boolean isolated;
  private long now;

  /** Returns the nodes that did not pass at any of these steps. */
  private Set<String> failingWithin(int seconds) {
    Set<String> critical = new HashSet<>();
    for (int i = 0; i < seconds; i++) {
      now += HealthTrust.STEP_NANOS;
      List<Agent> agents =
          members.stream().map(name -> new Agent(name, "", "192.0.2.1", status(name))).toList();
      Reconciliation.Input input = new Reconciliation.Input(true, state, "d", agents, true);
      stalling.forEach(name -> contacts.called(now, id(name), name, true, state.registry()));
      refused.forEach((on, it) -> contacts.refused(now, id(on), on, it, "", state.registry()));
      ContactReport report =
          new ContactReport(heard, Map.of(), Set.of()).plus(contacts.report(now, "d", 0));
      HealthTrust.Output output = trust.step(now, input, Evidence.NONE);
      while (output.question() != null) {
        Boolean probe = output.question() == Evidence.Question.ISOLATION ? isolated : null;
        output = trust.step(now, input, new Evidence(report, probe));
      }
      wakeAt = output.wakeAt();
      output.commands().forEach(this::apply);
      ALL.stream()
          .filter(
              name -> Reconciliation.health(state.registry().findNode(name)) != CheckStatus.PASSING)
          .forEach(critical::add);
    }
    return critical;
  }

  private MemberStatus status(String name) {
    if (left.contains(name)) {
      return MemberStatus.LEFT;
    }
    return failed.contains(name) ? MemberStatus.FAILED : MemberStatus.ALIVE;
  }

  private void apply(Command command) {
    state = Samples.after(state, command);
  }

  /** Registers a node anew, as its agent does after a clean shutdown. */
  private void boot(String name, Check... checks) {
    apply(new Command.DeregisterNode(name));
    Node node = Node.ofAgent(name, id(name).toString(), "192.0.2.1");
    apply(new Command.Register(node, false, List.of(), List.of(checks)));
  }

  @BeforeEach
  void join() {
    assertEquals(Set.of(), failingWithin(1));
  }

  private void blockGossip() {
    isolated = true;
    for (String each : List.of("a", "b", "c")) {
      failed.add(each);
      assertEquals(Set.of(), failingWithin(10));
    }
  }

  @Test
  void allStayFromTheFirstFailureToTheLastReturn() {
    blockGossip();
    isolated = false;
    for (String each : ALL) {
      failed.remove(each);
      assertEquals(Set.of(), failingWithin(10));
    }
    assertTrue(state.registry().nodes().values().stream().noneMatch(SerfHealth::isWithoutGossip));
    assertFalse(wakeAt <= now + HealthTrust.STEP_NANOS);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 60})
  void oneUnreachableMachineLeavesAtOnceAndReturnsIfItWasTheFirstOfMany(int seconds) {
    failed.add("a");
    assertEquals(Set.of("a"), failingWithin(1));
    assertEquals(Set.of("a"), failingWithin(seconds));
    failed.add("b");
    assertEquals(Set.of(), failingWithin(60));
  }

  @Test
  void aDeadRackLeavesAtOnceAndIsNotBackBeforeItHasJoined() {
    isolated = true;
    failed.addAll(List.of("a", "b", "c"));
    heard.removeAll(failed);
    assertEquals(failed, failingWithin(1));
    heard.addAll(failed);
    var _ = failingWithin(10);
    assertEquals(failed, failingWithin(1));
  }

  @Test
  void aMachineThatDiesMeanwhileLeavesButNoneThatChangesItsServer() {
    blockGossip();
    heard.removeAll(List.of("a", "b"));
    assertEquals(Set.of(), failingWithin(3));
    heard.add("b");
    assertEquals(Set.of("a"), failingWithin(4));
  }

  @Test
  void aRestartedLeaderWithoutMembersKeepsThem() {
    blockGossip();
    trust = new HealthTrust(Duration.ofDays(3), "consul");
    members = List.of("d");
    assertEquals(Set.of(), failingWithin(100));
  }

  /** Gossip has given up the first agent, and has not come to the others yet. */
  private void beginOutage() {
    isolated = true;
    failed.add("a");
    assertEquals(Set.of(), failingWithin(2));
  }

  @Test
  void machinesThatDieBeforeIsolatedGossipProbesThemLeaveUntilTheyCallAgain() {
    beginOutage();
    heard.remove("b");
    assertEquals(Set.of(), failingWithin(5));
    assertEquals(Set.of("b"), failingWithin(2));
    heard.remove("c");
    assertEquals(Set.of("b", "c"), failingWithin(7));
    heard.addAll(ALL);
    assertEquals(Set.of(), failingWithin(1));
  }

  @Test
  void aNewLeaderWaitsForAnAgentThatOnlyItsOwnGossipHasGivenUp() {
    beginOutage();
    trust = new HealthTrust(Duration.ofDays(3), "consul");
    failed.addAll(List.of("b", "c"));
    heard.removeAll(List.of("b", "c"));
    assertEquals(Set.of(), failingWithin(3));
    heard.add("b");
    assertEquals(Set.of("c"), failingWithin(4));
  }

  @Test
  void aMachineThatRebootsCleanlyIsBackAtOnce() {
    blockGossip();
    heard.remove("b");
    apply(new Command.DeregisterNode("b"));
    assertEquals(Set.of("b"), failingWithin(10));
    heard.add("b");
    boot("b");
    assertEquals(Set.of(), failingWithin(30));
  }

  @Test
  void aMachineThatLeftBeforeTheOutageStaysWhileItCalls() {
    beginOutage();
    left.add("b");
    boot("b");
    assertEquals(Set.of(), failingWithin(30));
    heard.remove("b");
    assertEquals(Set.of(), failingWithin(3));
    assertEquals(Set.of("b"), failingWithin(4));
  }

  @Test
  void aNewMachineThatCannotJoinStaysWhileItCalls() {
    trust = new HealthTrust(Duration.ofDays(3), "consul");
    members = List.of("b", "c", "d");
    boot(
        "a",
        new Check(
            Risk.GOSSIP.checkId(), "risk", CheckStatus.WARNING, "", "", "", "", List.of(), "", 0));
    assertEquals(Set.of(), failingWithin(100));
    heard.remove("a");
    assertEquals(Set.of("a"), failingWithin(7));
  }

  @Test
  void manyThatFallSilentAtOnceStay() {
    beginOutage();
    heard.removeAll(List.of("b", "c"));
    assertEquals(Set.of(), failingWithin(30));
  }

  @Test
  void aSilentAgentStaysIfGossipWorksAgain() {
    beginOutage();
    isolated = false;
    heard.remove("b");
    assertEquals(Set.of(), failingWithin(30));
  }

  @Test
  void theNextLeaderDoesNotBringBackADeadMachine() {
    beginOutage();
    heard.remove("b");
    assertEquals(Set.of("b"), failingWithin(7));
    trust = new HealthTrust(Duration.ofDays(3), "consul");
    assertEquals(Set.of("b"), failingWithin(1));
  }

  @Test
  void gossipAloneDecidesAgainAMinuteAfterTheOutage() {
    beginOutage();
    heard.remove("b");
    failed.clear();
    assertEquals(Set.of("b"), failingWithin(60));
    assertTrue(wakeAt <= now + HealthTrust.STEP_NANOS);
    assertEquals(Set.of(), failingWithin(1));
    assertFalse(wakeAt <= now + HealthTrust.STEP_NANOS);
  }

  private static UUID id(String name) {
    return new UUID(1, name.hashCode());
  }

  private static Command instance(String node, String name, CheckStatus status, String... tags) {
    return new Command.Register(
        Node.ofAgent(node, "", "192.0.2.1"),
        true,
        List.of(Samples.service(name, tags)),
        List.of(new Check(name, name, status, "", "", name, name, List.of(), "tcp", 1)));
  }

  private void webOnAll() {
    ALL.forEach(each -> apply(instance(each, "web", CheckStatus.PASSING)));
  }

  private void assertShown(SerfHealth expected, String node) {
    assertEquals(expected, SerfHealth.of(state.registry().findNode(node)));
  }

  @ParameterizedTest
  @CsvSource({"SILENT, 45", "STALLING, 0", "OUTDATED, 10"})
  void aMachineWhoseWritesDoNotArriveWarnsUnderEachLeaderUntilTheRepair(Doubt cause, int grace) {
    webOnAll();
    switch (cause) {
      case SILENT -> heard.remove("a");
      case STALLING -> stalling.add("a");
      default -> refused.put("a", instance("a", "web", CheckStatus.CRITICAL));
    }
    assertEquals(Set.of(), failingWithin(grace));
    assertEquals(Set.of("a"), failingWithin(31));
    trust = new HealthTrust(Duration.ofDays(3), "consul");
    assertEquals(Set.of("a"), failingWithin(1));
    assertShown(SerfHealth.UNKNOWN, "a");
    assertEquals(Map.of("a", cause), trust.doubts());
    heard.add("a");
    stalling.clear();
    refused.clear();
    var _ = failingWithin(46);
    assertShown(SerfHealth.ALIVE, "a");
    assertEquals(Map.of(), trust.doubts());
  }

  @Test
  void aRevokedSharedTokenIsReportedForAllAndWarnsOnlyWhereHealthIsWorse() {
    webOnAll();
    ALL.forEach(each -> refused.put(each, instance(each, "web", CheckStatus.PASSING)));
    assertEquals(Set.of(), failingWithin(100));
    assertEquals(ALL, Doubt.REFUSED.among(trust.doubts()));
    refused.put("a", instance("a", "web", CheckStatus.CRITICAL));
    refused.put("b", new Command.DeregisterService("b", "web"));
    assertEquals(Set.of("a", "b"), failingWithin(30));
  }

  @Test
  void aWarningEndsAtOnceWhenThePoolNeedsTheMachine() {
    webOnAll();
    heard.remove("a");
    assertEquals(Set.of("a"), failingWithin(80));
    assertEquals(now + HealthTrust.STEP_NANOS, wakeAt);
    List.of("b", "c", "d").forEach(each -> apply(instance(each, "web", CheckStatus.CRITICAL)));
    assertEquals(Set.of(), failingWithin(1));
    assertShown(SerfHealth.UNKNOWN_NEEDED, "a");
  }

  @Test
  void theOnlyInstanceWithATagKeepsPassing() {
    webOnAll();
    apply(instance("a", "web", CheckStatus.PASSING, "primary"));
    heard.remove("a");
    assertEquals(Set.of(), failingWithin(80));
    assertShown(SerfHealth.UNKNOWN_NEEDED, "a");
  }

  @Test
  void manySilentMachinesAreReportedAndKeepPassing() {
    webOnAll();
    heard.removeAll(List.of("a", "b"));
    assertEquals(Set.of(), failingWithin(80));
    assertEquals(List.of("a", "b"), Doubt.SILENT.among(trust.doubts()));
  }

  @Test
  void refusalsThatAreShortOrOfANewServiceOrOfAnotherNodeCastNoDoubt() {
    webOnAll();
    refused.put("a", instance("a", "new", CheckStatus.CRITICAL));
    refused.put("b", instance("d", "web", CheckStatus.CRITICAL));
    refused.put("c", instance("c", "web", CheckStatus.CRITICAL));
    assertEquals(Set.of(), failingWithin(9));
    refused.remove("c");
    assertEquals(Set.of(), failingWithin(20));
    assertEquals(Map.of(), trust.doubts());
  }

  @Test
  void aMachineOfWhichEveryServiceIsRefusedIsInDoubt() {
    refused.put("a", instance("a", "new", CheckStatus.PASSING));
    assertEquals(Set.of(), failingWithin(40));
    assertEquals(Map.of("a", Doubt.REFUSED), trust.doubts());
  }

  @Test
  void serversAndFailedMachinesAreNotSilent() {
    apply(instance("a", "consul", CheckStatus.PASSING));
    failed.add("b");
    heard.removeAll(List.of("a", "b"));
    assertEquals(Set.of("b"), failingWithin(80));
    assertEquals(Map.of(), trust.doubts());
  }

  @Test
  void onlyTheLeaderReportsADoubt() {
    heard.remove("a");
    assertEquals(Set.of("a"), failingWithin(80));
    assertEquals(Map.of("a", Doubt.SILENT), trust.doubts());
    var _ =
        trust.step(
            now, new Reconciliation.Input(false, state, "d", List.of(), false), Evidence.NONE);
    assertEquals(Map.of(), trust.doubts());
  }

  @Test
  void aFullStateAcceptsEveryVerdict() {
    for (SerfHealth each : SerfHealth.values()) {
      Command write =
          new Command.Register(
              Node.ofAgent("a", "", "192.0.2.1"), true, List.of(), List.of(each.check()));
      assertNull(new StateSizeLimit(1).refusal(write, state, StateSize.of(state)));
    }
  }

  private List<String> listedAfter(int seconds, String service) {
    var _ = failingWithin(seconds);
    return state.registry().instances(service).stream()
        .filter(each -> each.status() != CheckStatus.CRITICAL)
        .map(each -> each.node().value().name())
        .toList();
  }

  @Test
  void aRefusedFailureWithdrawsOnlyItsInstance_untilTheAgentReportsOtherwise() {
    webOnAll();
    apply(instance("a", "db", CheckStatus.PASSING));
    refused.put("a", instance("a", "web", CheckStatus.CRITICAL));
    refused.put("b", instance("b", "web", CheckStatus.WARNING));
    assertEquals(List.of("b", "c", "d"), listedAfter(30, "web"));
    assertEquals(List.of("a"), listedAfter(0, "db"));
    contacts = new AgentContacts();
    contacts.called(now, id("a"), "a", false, state.registry());
    trust = new HealthTrust(Duration.ofDays(3), "consul");
    assertEquals(List.of("b", "c", "d"), listedAfter(1, "web"));
    refused.clear();
    heard.remove("a");
    assertEquals(List.of("b", "c", "d"), listedAfter(100, "web"));
    heard.add("a");
    assertEquals(ALL, listedAfter(16, "web"));
  }

  @Test
  void refusedFailuresLeaveHalfOfAService() {
    webOnAll();
    ALL.forEach(each -> refused.put(each, new Command.DeregisterService(each, "web")));
    assertEquals(List.of("c", "d"), listedAfter(30, "web"));
    List.of("b", "c", "d").forEach(each -> apply(instance(each, "web", CheckStatus.CRITICAL)));
    assertEquals(List.of("a"), listedAfter(1, "web"));
  }
}
