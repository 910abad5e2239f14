package io.discovery.catalog.change.expected;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.FilteredState;
import io.discovery.catalog.History;
import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.apply.RestoreSource;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.expected.ExpectedState;
import io.discovery.catalog.expected.Removal;
import io.discovery.catalog.leader.ExpiryTimer;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FeatureLevel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpectedChangeTest {
  private Snapshot state = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.EXPECTED);
  private long now = 1000;

  /** Commands and states pass through their codecs, and every change must wake its readers. */
  private Command.Result apply(Command command) {
    Command decoded = CommandCodec.decode(CommandCodec.encode(now, command), Parts.NONE).command();
    assertEquals(command, decoded);
    ApplyResult applied = Apply.apply(state, state.index() + 1, now, decoded);
    ExpectedState next = applied.next().expected();
    if (!next.absences().equals(state.expected().absences())) {
      assertEquals(applied.next().index(), next.index());
      assertTrue(
          applied.changed().contains(new Topic.Expected())
              || command instanceof Command.RestoreEnd);
    }
    state = applied.next();
    assertEquals(next, History.readBack(state).expected());
    return applied.result();
  }

  private static Node node(String name) {
    return Node.ofAgent(name, "id of " + name, "10.0.0.1");
  }

  private void register(Node node, CheckStatus health, String... services) {
    apply(
        new Command.Register(
            node,
            false,
            Stream.of(services).map(id -> Service.of(id, id, 80)).toList(),
            List.of(History.check(Check.SERF_HEALTH, "", health))));
  }

  private void start(Node node, String... declared) {
    register(node, CheckStatus.PASSING, declared);
    apply(new ExpectedCommands.Declare(node.name(), List.of(declared), false));
  }

  private void remove(String node) {
    apply(new Command.DeregisterNode(node));
  }

  private void expireAfter(long millis) {
    now += millis;
    apply(new ExpectedCommands.Expire());
  }

  private void assertAbsent(String... expected) {
    assertEquals(
        List.of(expected),
        Expectations.absent(state).stream()
            .map(each -> each.node().name() + "/" + each.service().id() + " " + each.cause())
            .toList());
  }

  private String removal(String node, String id) {
    Removal found = Expectations.removal(state, node, id);
    return found == null ? "" : (found.reason() + " " + found.author()).strip();
  }

  private void puppetDeclares(String certname, String ids) {
    apply(
        new Command.KvPut(
            PuppetDeclarations.PREFIX + certname,
            ids.getBytes(StandardCharsets.UTF_8),
            0,
            OptionalLong.empty()));
  }

  @Test
  void aDeclaredInstanceIsAbsentUntilItIsRegisteredAgain() {
    start(node("A"), "web");
    start(node("b"), "web");
    register(node("A"), CheckStatus.PASSING, "job");
    state = ExpectedChange.stopping(state, "a");
    remove("a");
    assertAbsent("A/web SHUT_DOWN");
    assertEquals(
        List.of(CheckStatus.CRITICAL, CheckStatus.PASSING),
        Expectations.instances(state, "WEB").stream().map(Instance::status).toList());
    assertEquals(1, Expectations.stopped(state, "job").size());
    register(node("A"), CheckStatus.PASSING);
    apply(new ExpectedCommands.Declare("a", List.of("web"), false));
    assertAbsent("A/web SHUT_DOWN");
    register(node("A"), CheckStatus.PASSING, "web");
    assertAbsent();
    remove("a");
    assertAbsent("A/web SHUT_DOWN");
  }

  @Test
  void anInstanceIsWithdrawnWhenItsMachineNoLongerDeclaresIt() {
    start(node("a"), "web", "db");
    apply(new Command.DeregisterService("a", "db"));
    start(node("a"), "web");
    assertEquals("WITHDRAWN", removal("a", "db"));
    remove("a");
    start(node("a"));
    assertAbsent();
    assertEquals("WITHDRAWN", removal("a", "web"));
  }

  private void declareWithRefusedFile(String... withdrawn) {
    apply(new ExpectedCommands.Declare("a", List.of(), false, true, List.of(withdrawn)));
  }

  @Test
  void aRefusedFileWithdrawsNothingUntilItIsRemoved() {
    start(node("a"), "web");
    remove("a");
    register(node("a"), CheckStatus.PASSING);
    declareWithRefusedFile();
    assertAbsent("a/web REFUSED");
    assertEquals("", removal("a", "web"));
    start(node("a"));
    assertAbsent();
    assertEquals("WITHDRAWN", removal("a", "web"));
  }

  @Test
  void afterACrashARefusedFileWithdrawsNothingInEitherOrderOfCommands() {
    start(node("a"), "db", "web");
    apply(new Command.DeregisterService("a", "db"));
    assertAbsent();
    declareWithRefusedFile();
    apply(new Command.DeregisterService("a", "web"));
    assertAbsent("a/db REFUSED", "a/web REFUSED");
    apply(new ExpectedCommands.Retire("a", "ann"));
    declareWithRefusedFile();
    assertAbsent();
  }

  @Test
  void aRefusedFileDoesNotKeepWhatAnotherFileHasWithdrawn() {
    start(node("a"), "db", "web");
    apply(new Command.DeregisterService("a", "db"));
    apply(new Command.DeregisterService("a", "web"));
    declareWithRefusedFile("db");
    assertAbsent("a/web REFUSED");
    assertEquals("WITHDRAWN", removal("a", "db"));
    expireAfter(Absence.MAX_MILLIS);
    assertEquals("EXPIRED", removal("a", "web"));
  }

  @Test
  void timedMaintenanceEndsWhileTheAgentIsDown() {
    for (String name : List.of("crashed", "endless", "off", "running")) {
      start(node(name), "web");
      String end = name.equals("endless") ? "it is ended" : "1970-01-01T00:00:20Z";
      Check check =
          History.check(Check.NODE_MAINTENANCE, "", CheckStatus.CRITICAL)
              .withResult(CheckStatus.CRITICAL, "under maintenance until " + end);
      apply(new Command.Register(node(name), false, List.of(), List.of(check)));
    }
    register(node("crashed"), CheckStatus.CRITICAL);
    remove("endless");
    remove("off");
    apply(new ExpectedCommands.EndMaintenance(19_999));
    assertEquals(20_000, TimedMaintenance.nextEnd(state));
    apply(new ExpectedCommands.EndMaintenance(20_000));
    assertEquals(Long.MAX_VALUE, TimedMaintenance.nextEnd(state));
    assertEquals(
        List.of(true, false),
        Expectations.absent(state).stream().map(Absence::inMaintenance).toList());
    assertEquals(
        List.of(false, true),
        state.registry().nodes().values().stream()
            .map(each -> each.checks().containsKey(Check.NODE_MAINTENANCE))
            .toList());
  }

  @Test
  void aReapedMachineIsAbsentUntilTheLeaderOfAnIdleClusterExpiresIt() {
    start(node("a"), "web");
    register(node("a"), CheckStatus.CRITICAL);
    remove("a");
    expireAfter(Absence.MAX_MILLIS - 1);
    assertAbsent("a/web FAILED");
    ExpiryTimer timer = new ExpiryTimer();
    assertFalse(timer.isDue(0, state));
    assertTrue(timer.isDue(1_000_000, state));
    expireAfter(1);
    assertFalse(timer.isDue(2_000_000, state));
    assertEquals("EXPIRED", removal("a", "web"));
    assertEquals("EXPIRED", removal("a", ""));
    expireAfter(Removal.KEPT_MILLIS);
    assertEquals(ExpectedState.EMPTY, state.expected().at(0));
  }

  @Test
  void onlyAMachineThatIsDownCanBeRetired() {
    Command retire = new ExpectedCommands.Retire("a", "ann");
    assertEquals(Command.Result.CONFLICT, apply(retire));
    start(node("a"), "web");
    assertInstanceOf(Command.Result.Refused.class, apply(retire));
    register(node("a"), CheckStatus.CRITICAL, "job");
    assertEquals(Command.Result.DONE, apply(retire));
    assertEquals(Map.of(), state.registry().nodes());
    assertEquals("RETIRED ann", removal("a", "job"));
    start(node("a"), "web");
    remove("a");
    assertEquals("", removal("a", "") + removal("a", "web"));
    assertEquals(Command.Result.DONE, apply(retire));
    assertEquals(Command.Result.DONE, apply(retire));
    assertAbsent();
    assertEquals("RETIRED ann", removal("a", "web"));
  }

  @ParameterizedTest
  @CsvSource({
    "true, 59999, RETIRED discovery leave",
    "true, 60000, ''",
    "false, 3599999, RETIRED ann",
    "false, 3600000, ''"
  })
  void aRunningMachineIsRetiredOnlyIfItLeavesSoon(boolean leave, long delay, String expected) {
    start(node("a"), "web");
    apply(leave ? new ExpectedCommands.Leave("a") : new ExpectedCommands.Retire("a", "ann", true));
    now += delay;
    remove("a");
    assertEquals(expected, removal("a", "web"));
    assertEquals(expected.isEmpty() ? 1 : 0, Expectations.absent(state).size());
  }

  @ParameterizedTest
  @CsvSource({"PASSING, RETIRED autoscaling", "CRITICAL, EXPIRED"})
  void anAutoscaledMachineIsNeverAbsent(CheckStatus health, String expected) {
    register(node("a"), health, "web");
    apply(new ExpectedCommands.Declare("a", List.of("web"), true));
    remove("a");
    assertAbsent();
    assertEquals(expected, removal("a", "web"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aReinstalledMachineHasAnHourToDeclareItsInstances(boolean shutDown) {
    start(node("a"), "web", "db");
    if (shutDown) {
      remove("a");
    }
    Node fresh = Node.ofAgent("a", "new", "10.0.0.1");
    start(fresh);
    apply(new Command.DeregisterService("a", "web"));
    apply(new Command.DeregisterService("a", "db"));
    assertAbsent("a/db REINSTALLED", "a/web REINSTALLED");
    start(fresh, "web");
    expireAfter(Absence.REINSTALL_MILLIS);
    assertAbsent();
    assertEquals("WITHDRAWN", removal("a", "db"));
  }

  @ParameterizedTest
  @CsvSource({
    "true, 10.0.0.1, RENAMED",
    "false, 10.0.0.1, RENAMED",
    "true, 10.0.0.2, ''",
    "false, 10.0.0.2, ''"
  })
  void aRenamedMachineReplacesItsOldNameButACloneDoesNot(
      boolean removedFirst, String address, String expected) {
    start(node("a"), "web");
    if (removedFirst) {
      remove("a");
    }
    start(Node.ofAgent("b", node("a").id(), address), "web");
    remove("a");
    assertEquals(expected, removal("a", "web"));
    assertEquals(expected.isEmpty() ? 2 : 1, Expectations.instances(state, "web").size());
  }

  @Test
  void puppetDeclaresTheInstancesOfAnOlderAgent() {
    register(node("a"), CheckStatus.PASSING, "web", "db", "job");
    puppetDeclares("a.example.lan", "web\ndb\nnever\n");
    puppetDeclares("ab.example.lan", "");
    remove("a");
    assertAbsent("a/db SHUT_DOWN", "a/web SHUT_DOWN");
    assertEquals(Map.of("a.example.lan", List.of("never")), PuppetDeclarations.unregistered(state));
    puppetDeclares("a.example.lan", "web\n");
    assertEquals("WITHDRAWN", removal("a", "db"));
    apply(new ExpectedCommands.Retire("a", "ann"));
    assertEquals(
        Set.of(PuppetDeclarations.PREFIX + "ab.example.lan"), state.kv().entries().keySet());
    assertEquals("RETIRED ann", removal("a", "web"));
  }

  @Test
  void anOlderFeatureLevelHasNoRecord() {
    state = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.EXPECTED - 1);
    register(node("a"), CheckStatus.PASSING, "web");
    puppetDeclares("a", "web");
    remove("a");
    RestoreSource.commands(state, 100).forEach(this::apply);
    assertEquals(ExpectedState.EMPTY, state.expected());
  }

  @Test
  void aRestoreReplacesTheRecord() {
    start(node("a"), "web");
    start(node("b"), "web");
    remove("a");
    List<Command> restore = RestoreSource.commands(state, 100);
    state = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.EXPECTED);
    start(node("c"), "web");
    restore.forEach(this::apply);
    remove("b");
    assertAbsent("a/web SHUT_DOWN", "b/web SHUT_DOWN");
  }

  @Test
  void aReaderNeedsTheServiceAndTheNode() {
    for (String name : List.of("a", "hidden")) {
      start(node(name), "web", "hidden");
      remove(name);
    }
    FilteredState visible =
        FilteredState.of(state, new Topic.Expected(), (_, name) -> !name.equals("hidden"));
    assertTrue(visible.filtered());
    state = visible.snapshot();
    assertAbsent("a/web SHUT_DOWN");
  }

  @Test
  void aFullRecordLosesItsOldestEntries() {
    start(node("z"), "web");
    remove("z");
    now++;
    start(node("a"), IntStream.range(0, 30_000).mapToObj(i -> "s" + i).toArray(String[]::new));
    remove("a");
    assertEquals(List.of(), Expectations.absentOn(state, "z"));
    assertTrue(state.expected().absences().size() > 10_000);
    assertTrue(state.expected().bytes() <= ExpectedState.MAX_BYTES);
    assertTrue(state.expected().removals().size() <= ExpectedState.MAX_REMOVALS);
  }
}
