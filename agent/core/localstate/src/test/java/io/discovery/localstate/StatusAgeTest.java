package io.discovery.localstate;

import static io.discovery.catalog.registry.CheckStatus.CRITICAL;
import static io.discovery.catalog.registry.CheckStatus.PASSING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.checkpoint.Resumption;
import io.discovery.localstate.definition.Declaration;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Whether an agent knows since when a check has its status. */
class StatusAgeTest {
  private final SimulatedMachine machine = SimulatedMachine.ready();

  private ServiceReport.Measured after(CheckStatus found) {
    while (machine.run("port").isEmpty()) {
      machine.pass(SimulatedMachine.SECOND);
    }
    machine.finds("port", found, "");
    machine.commit();
    return machine.state.serviceReport(machine.now, "web").declared().getFirst().checks().stream()
        .filter(each -> each.check().id().equals("port"))
        .findAny()
        .orElseThrow();
  }

  @Test
  void aStatusFromBeforeAnUpgradeIsOlderThanItsFirstResult() {
    machine.declare(
        "web.json",
        SimulatedMachine.declares(
            SimulatedMachine.service("web", SimulatedMachine.tcp("port", "web"))));
    assertFalse(after(CRITICAL).inherited());
    machine.stop(true, true, Duration.ZERO);
    machine.start(
        new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 7),
        Resumption.UPGRADE);
    machine.observe();
    assertTrue(after(CRITICAL).inherited());
    ServiceReport.Measured changed = after(PASSING);
    assertFalse(changed.inherited());
    assertEquals(0, changed.unchanged());
  }
}
