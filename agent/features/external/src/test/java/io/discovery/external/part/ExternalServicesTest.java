package io.discovery.external.part;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.external.part.ExternalCommands.Assignment;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExternalServicesTest extends ExternalFixture {
  private void assign(String runner, String confirmer) {
    apply(new ExternalCommands.Assign(List.of(new Assignment(KEY, runner, confirmer))));
  }

  @Test
  void theNewestDeclarationCountsAndTheLastWithdrawalRemovesServiceAndNode() {
    declare("s1", service("db1", 1));
    declare("s2", service("db1", 1));
    declare("s1", service("db1", 2));
    declare("s2", service("db1", 1));
    assertEquals(List.of(2), ports());

    declare("s1");
    declare("s2", service("db1", 1));
    assertEquals(List.of(1), ports());

    assertTrue(ExternalState.in(state).difference("s2", List.of(), "db.json"::equals).isEmpty());
    declare("s2");
    assertTrue(state.registry().node("db1").isEmpty());
  }

  @Test
  void aChangedDeclarationKeepsTheStatusAndAClientCannotChangeIt() {
    declare("s1", service("db1", 1));
    assign("s1", "");
    report("s1", CheckStatus.PASSING);
    declare("s1", service("db1", 2));

    for (Command each :
        List.of(
            new Command.DeregisterNode("DB1"),
            new Command.DeregisterService("db1", "db"),
            new Command.DeregisterCheck("db1", "c"),
            new Command.Register(
                Node.ofAgent("db1", "", "192.0.2.1"),
                true,
                List.of(),
                service("db1", 1).checks()))) {
      assertInstanceOf(Command.Result.Refused.class, apply(each));
    }
    assertEquals(CheckStatus.PASSING, status());
  }

  @Test
  void aFailureCountsOnlyWhileBothMachinesFindIt() {
    declare("s1", service("db1", 1));
    assign("s1", "s2");
    report("s1", CheckStatus.PASSING);
    report("s2", CheckStatus.CRITICAL);
    report("s1", CheckStatus.CRITICAL);
    assertInstanceOf(Command.Result.Conflict.class, report("s3", CheckStatus.CRITICAL));
    assertEquals(CheckStatus.PASSING, status());

    report("s2", CheckStatus.CRITICAL);
    assertEquals(CheckStatus.CRITICAL, status());

    // The new runner reports nothing, because it finds what the catalog has.
    assign("s3", "s2");
    report("s2", CheckStatus.PASSING);
    assertEquals(CheckStatus.PASSING, status());
  }

  /** A service on db1 whose checks pass. */
  private static ExternalService passing(String id, String... checkIds) {
    List<Check> checks =
        List.of(checkIds).stream().map(it -> History.check(it, id, CheckStatus.PASSING)).toList();
    return new ExternalService(
        "db1",
        "192.0.2.9",
        Service.of(id, id, 1),
        checks,
        List.of(),
        false,
        "{}",
        "v" + checks.size(),
        "db.json");
  }

  private NodeEntry node() {
    return Objects.requireNonNull(state.registry().findNode("db1"));
  }

  private Command.Result intervene(String node, String serviceId, String checkId, String type) {
    CheckStatus status = type.equals(Check.WEIGHT) ? CheckStatus.PASSING : CheckStatus.CRITICAL;
    Check check = new Check(checkId, "", status, "", "", serviceId, "", List.of(), type, 0);
    return apply(new ExternalCommands.Intervene(node, check, 0, 5000));
  }

  private int weight(String service) {
    return state.registry().instances(service).getFirst().service().value().weights().passing();
  }

  /** The machines whose work the last command has changed. */
  private List<String> told() {
    return SERVERS.stream()
        .filter(it -> ExternalState.in(state).runner(it).index() == state.index())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"db, PASSING", "'', CRITICAL"})
  void aMaintenanceSurvivesDeclarationsClientsAndTheEndOfAnEarlierOne(
      String id, CheckStatus other) {
    declare("s1", passing("db"), passing("web"));
    assertEquals(Command.Result.DONE, intervene("db1", id, "m", Check.MAINTENANCE));
    assertEquals(Command.Result.DONE, intervene("db1", id, "m", Check.MAINTENANCE));
    assertEquals(other, state.registry().instances("web").getFirst().status());
    declare("s1", passing("db", "c"), passing("web"));
    assertInstanceOf(Command.Result.Refused.class, apply(new Command.DeregisterCheck("db1", "m")));
    apply(new ExternalCommands.EndIntervention("db1", "m", 4999));
    assertEquals(CheckStatus.CRITICAL, status());
    assertEquals(1, weight("db"));
    apply(new ExternalCommands.EndIntervention("db1", "m", 5000));
    assertEquals(CheckStatus.PASSING, status());
  }

  @Test
  void aDrainSetsTheWeightOfItsServiceUntilItEnds() {
    declare("s1", passing("db"), passing("web"));
    intervene("db1", "db", "w", Check.WEIGHT);
    assertEquals(List.of(0, 1), List.of(weight("db"), weight("web")));
    apply(new ExternalCommands.EndIntervention("db1", "w", Long.MAX_VALUE));
    assertEquals(1, weight("db"));
  }

  @ParameterizedTest
  @CsvSource({
    "absent, '', x",
    "plain, '', x",
    "s2, db, x",
    "db1, absent, x",
    "db1, db, c",
    "db1, web, c",
    "db1, web, m"
  })
  void anInterventionNeedsADeclaredServiceWithoutAgentAndReplacesNoOtherCheck(
      String node, String serviceId, String checkId) {
    declare("s1", passing("db", "c"), passing("web"), service("s2", 1));
    apply(History.register("plain", Service.of("db", "db", 1)));
    intervene("db1", "db", "m", Check.MAINTENANCE);
    ExternalState before = ExternalState.in(state);
    assertInstanceOf(
        Command.Result.Refused.class, intervene(node, serviceId, checkId, Check.MAINTENANCE));
    assertEquals(before, ExternalState.in(state));
  }

  @Test
  void aMaintenanceGoesWithItsServiceAndThatOfTheNodeWithTheLastService() {
    declare("s1", passing("db"), passing("web"));
    List.of("db", "web", "").forEach(id -> intervene("db1", id, "m:" + id, Check.MAINTENANCE));
    declare("s1", passing("web"));
    declare("s1", passing("db"), passing("web"));
    assertEquals(Set.of("m:", "m:web"), node().checks().keySet());
    declare("s1");
    assertTrue(state.registry().node("db1").isEmpty());
    assertTrue(ExternalState.in(state).interventions().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 0"})
  void aServiceStaysWhileAnotherServerInTheCatalogDeclaresIt(boolean removed, int instances) {
    declare("s1", passing("db"));
    declare("s2", passing("db"));
    if (removed) {
      apply(new Command.DeregisterNode("s2"));
    }
    declare("s1");
    assertEquals(instances, ports().size());
  }

  @Test
  void aCheckThatIsNoLongerDeclaredGoesAlone() {
    declare("s1", passing("db", "c", "old"), passing("web", "w"));
    declare("s1", passing("db", "c"), passing("web", "w"));
    assertEquals(Set.of("c", "w"), node().checks().keySet());
  }

  @Test
  void aClientMayChangeOtherServicesOfTheNodeAndLearnsWhereADeclaredOneIs() {
    declare("s1", passing("db", "c"));
    Check own = History.check("o", "own", CheckStatus.PASSING);
    assertEquals(
        Command.Result.DONE, apply(History.register("db1", Service.of("own", "own", 2), own)));
    assertEquals(Command.Result.DONE, apply(new Command.DeregisterCheck("db1", "o")));
    assertEquals(Command.Result.DONE, apply(new Command.DeregisterService("db1", "own")));
    String refusal = apply(History.register("db1", Service.of("db", "db", 2))).toString();
    assertContains(refusal, "db1/db", "db.json on s1");
    assertEquals(List.of(1), ports());
  }

  @Test
  void anAssignmentRegistersAServiceWhoseNodeAnAgentHasLeft() {
    apply(agent("db1"));
    declare("s1", passing("db"));
    assertEquals(List.of(), ports());
    apply(new Command.DeregisterNode("db1"));
    assign("s1", "");
    assertEquals(List.of(1), ports());
  }

  @ParameterizedTest
  @CsvSource({"PASSING, '', WARNING", "CRITICAL, '', CRITICAL", "PASSING, s2, PASSING"})
  void aPassingCheckWarnsWhenNoMachineRunsIt(CheckStatus found, String next, CheckStatus expected) {
    declare("s1", passing("db", "c"));
    assign("s1", "");
    report("s1", found);
    assign(next, "");
    assertEquals(expected, status());
  }

  @Test
  void machinesAreToldOfEachChangeOfTheirWork() {
    declare("s1", passing("db", "c"), passing("x"), passing("y"));
    apply(
        new ExternalCommands.Assign(
            List.of(
                new Assignment(passing("x").key(), "s1", "s2"),
                new Assignment(passing("y").key(), "s3", ""))));
    assign("s1", "s2");
    assertEquals(List.of("s1", "s2"), told());
    report("s1", CheckStatus.CRITICAL);
    assertEquals(List.of("s2"), told());
    assign("s3", "s2");
    assertEquals(SERVERS, told());
    declare("s1", passing("db"), passing("x"), passing("y"));
    assertEquals(List.of("s2", "s3"), told());
    declare("s1", passing("x"), passing("y"));
    assertEquals(List.of("s2", "s3"), told());
  }

  @Test
  void afterAChangedDeclarationTheConfirmerDecidesOnlyAFailureThatStands() {
    declare("s1", service("db1", 1));
    assign("s1", "s2");
    declare("s1", service("db1", 2));
    report("s2", CheckStatus.PASSING);
    String output = Objects.requireNonNull(node().checks().get("c")).value().output();
    assertContains(output, "s2 does not confirm");
    declare("s1", service("db1", 3));
    report("s2", CheckStatus.CRITICAL);
    assertEquals(CheckStatus.PASSING, status());
  }

  @Test
  void aDatacenterTakesNoServiceBeyondItsLimit() {
    // The node of an agent registers nothing, which keeps this fast.
    apply(agent("db1"));
    List<ExternalService> all =
        IntStream.rangeClosed(0, ExternalState.MAX_ENTRIES)
            .mapToObj(i -> passing("s" + i))
            .toList();
    Command declare = new ExternalCommands.Declare("s1", all, List.of());
    ExternalState full =
        ExternalState.in(Apply.apply(state, state.index() + 1, 1000, declare).next());
    assertEquals(4096, full.entries().size());
    assertTrue(full.difference("s1", all, _ -> false).isEmpty());
  }
}
