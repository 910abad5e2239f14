package io.discovery.localstate;

import static io.discovery.localstate.SimulatedMachine.SECOND;
import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.service;
import static io.discovery.localstate.SimulatedMachine.tcp;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A service disappears from the catalog, and the catalog refuses the next result of its check for
 * that reason. The service must not be registered again without the check, because it would be
 * healthy then.
 */
class LostServiceTest {
  private final SimulatedMachine m = SimulatedMachine.ready();
  private Output.Submission result = new Output.Submission(0, new Command.DeregisterNode(""));

  @BeforeEach
  void aServiceDisappearsWhileAResultIsInFlight() {
    m.declare("web.json", declares(service("web", tcp("web_tcp", "web"))));
    m.finds("web_tcp", CheckStatus.PASSING, "well");
    m.passAndCommit(10 * SECOND);
    m.ends("web_tcp", CheckStatus.CRITICAL, "ill");
    result = m.submitted.remove();
    m.apply(new Command.DeregisterService(SimulatedMachine.NAME, "web"));
  }

  private void refused() {
    CommandOutcome outcome = m.outcome(m.apply(result.command()));
    assertInstanceOf(CommandOutcome.Refused.class, outcome);
    m.take(new Input.Settled(result.number(), outcome));
  }

  @Test
  void theServiceReturnsWithItsCheckIfTheViewArrivesFirst() {
    m.observe();
    m.commit();
    refused();
    m.commit();
    assertEquals(CheckStatus.CRITICAL, m.status("web_tcp"));
  }

  @Test
  void theServiceReturnsWithItsCheckIfTheRefusalArrivesFirst() {
    refused();
    m.observe();
    m.commit();
    assertEquals(CheckStatus.CRITICAL, m.status("web_tcp"));
  }

  @Test
  void theCheckIsRegisteredAtOnceIfAnotherClientRestoresTheService() {
    refused();
    Service web = Service.of("web", "web", 80);
    m.apply(new Command.Register(SimulatedMachine.NODE, true, List.of(web), List.of()));
    m.observe();
    m.commit();
    assertEquals(CheckStatus.CRITICAL, m.status("web_tcp"));
  }
}
