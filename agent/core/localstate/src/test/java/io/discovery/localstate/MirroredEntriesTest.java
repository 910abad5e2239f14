package io.discovery.localstate;

import static io.discovery.localstate.SimulatedMachine.SECOND;
import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.service;
import static io.discovery.localstate.SimulatedMachine.tcp;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Mirrored;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.Declaration;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Services of the agent's node that are mirrored from Consul. */
class MirroredEntriesTest {
  private final SimulatedMachine m =
      new SimulatedMachine(new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 7));

  @Test
  void aMirroredServiceStaysAlthoughTheAgentDoesNotDeclareIt() {
    mirrored();
    m.boot();
    for (long passed = 0; passed < 3 * FullComparison.INTERVAL; passed += SECOND) {
      m.passAndCommit(SECOND);
    }
    assertTrue(m.hasService("web"));
    assertEquals(CheckStatus.PASSING, m.status("web_tcp"));
    assertEquals(List.of(), m.logged("service"));
  }

  @Test
  void aLaterDefinitionTakesTheServiceOverWithItsStatus() {
    m.boot();
    mirrored();
    m.observe();
    m.commit();
    m.declare("web.json", declares(service("web", tcp("web_tcp", "web"))));
    assertEquals(CheckStatus.PASSING, m.status("web_tcp"));
    assertNull(m.status(Mirrored.markerId("web")));
    assertNull(m.status("only_in_consul"));
  }

  @Test
  void aServiceThatWasTakenOverIsRemovedWithItsDefinition() {
    mirrored();
    m.files.put("web.json", declares(service("web", tcp("web_tcp", "web"))));
    m.boot();
    m.undeclare("web.json");
    assertFalse(m.hasService("web"));
  }

  private void mirrored() {
    List<Check> checks =
        List.of(
            check("web_tcp"),
            check("only_in_consul"),
            Mirrored.marker("web", true, CheckStatus.PASSING, ""));
    m.apply(
        new Command.Register(
            SimulatedMachine.NODE, false, List.of(Service.of("web", "web", 80)), checks));
  }

  private static Check check(String id) {
    return Samples.check(id, "web", "tcp", CheckStatus.PASSING);
  }
}
