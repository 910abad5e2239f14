package io.discovery.localstate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Alias checks, which mirror other checks. */
class AliasesTest {
  private final SimulatedMachine machine = SimulatedMachine.ready();

  private static CheckDefinition alias(String id, String serviceId, String node, String service) {
    return new CheckDefinition(
        id,
        id,
        "",
        serviceId,
        CheckStatus.CRITICAL,
        new CheckKind.Alias(node, service),
        Duration.ZERO,
        Duration.ZERO);
  }

  private void shows(String check, CheckStatus status, String output) {
    machine.commit();
    assertEquals(status, machine.status(check));
    assertEquals(output, Objects.requireNonNull(machine.view.checks().get(check)).output());
  }

  private void finds(String check, CheckStatus status, String output) {
    while (machine.run(check).isEmpty()) {
      machine.pass(SimulatedMachine.SECOND);
    }
    machine.finds(check, status, output);
  }

  @Test
  void anAliasHasTheWorstStatusOfTheChecksOfItsServiceAndNode() {
    machine.file("sidecar.json", SimulatedMachine.declares(SimulatedMachine.service("sidecar")));
    machine.file("alias.json", SimulatedMachine.declares(alias("a", "sidecar", "", "web")));
    shows("a", CheckStatus.CRITICAL, "service id \"web\" is not registered on this agent");

    CheckDefinition port = SimulatedMachine.tcp("port", "web");
    machine.file("web.json", SimulatedMachine.declares(SimulatedMachine.service("web", port)));
    finds("port", CheckStatus.PASSING, "fine");
    shows("a", CheckStatus.PASSING, "All checks passing.");

    machine.file("disk.json", SimulatedMachine.declares(SimulatedMachine.script("disk", "")));
    finds("disk", CheckStatus.WARNING, "nearly full");
    shows("a", CheckStatus.WARNING, "Aliased check \"disk\" failing: nearly full");
    finds("port", CheckStatus.CRITICAL, "refused");
    shows("a", CheckStatus.CRITICAL, "Aliased check \"port\" failing: refused");
    finds("port", CheckStatus.PASSING, "fine");
    finds("disk", CheckStatus.PASSING, "half full");
    shows("a", CheckStatus.PASSING, "All checks passing.");
  }

  @Test
  void aliasesOfEachOtherRecoverWithTheOtherChecks() {
    CheckDefinition port = SimulatedMachine.tcp("port", "web");
    machine.file(
        "both.json",
        SimulatedMachine.declares(
            SimulatedMachine.service("web", port, alias("a", "web", "", "api")),
            SimulatedMachine.service("api", alias("b", "api", "", "web"))));
    finds("port", CheckStatus.CRITICAL, "refused");
    shows("a", CheckStatus.CRITICAL, "Aliased check \"port\" failing: refused");
    shows("b", CheckStatus.CRITICAL, "Aliased check \"port\" failing: refused");
    finds("port", CheckStatus.PASSING, "fine");
    shows("a", CheckStatus.PASSING, "All checks passing.");
    shows("b", CheckStatus.PASSING, "All checks passing.");
  }

  @Test
  void theHealthOfAnotherNodeIsReadFromTheCatalog() {
    machine.file("sidecar.json", SimulatedMachine.declares(alias("a", "", "db1", "db")));
    shows("a", CheckStatus.CRITICAL, "node \"db1\" is not in the catalog");
    assertEquals(Set.of("db1"), machine.take(new Input.TimePassed()).aliasedNodes());

    Node node =
        new Node(
            "db1", "id-2", "10.0.0.2", Collections.emptySortedMap(), Collections.emptySortedMap());
    register(node, CheckStatus.PASSING);
    shows("a", CheckStatus.PASSING, "All checks passing.");
    register(node, CheckStatus.CRITICAL);
    shows("a", CheckStatus.CRITICAL, "Aliased check \"alive\" failing: ");

    machine.remove("sidecar.json");
    assertEquals(Set.of(), machine.take(new Input.TimePassed()).aliasedNodes());
  }

  private void register(Node node, CheckStatus status) {
    Check alive = new Check("alive", "alive", status, "", "", "", "", List.of(), "", 0);
    Command.Result _ =
        machine.apply(
            new Command.Register(
                node, false, List.of(Service.of("db", "db", 5432)), List.of(alive)));
    machine.take(new Input.AliasedNodeEntry("db1", machine.catalog.registry().node("db1")));
  }

  @Test
  void anAliasKeepsItsStatusOverARestart() {
    machine.file("alias.json", SimulatedMachine.declares(alias("a", "", "", "")));
    shows("a", CheckStatus.PASSING, "All checks passing.");
    machine.restart(new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 7));
    shows("a", CheckStatus.PASSING, "All checks passing.");
  }
}
