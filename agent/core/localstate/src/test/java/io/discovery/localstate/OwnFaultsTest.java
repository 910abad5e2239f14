package io.discovery.localstate;

import static io.discovery.localstate.SimulatedMachine.SECOND;
import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.service;
import static io.discovery.localstate.SimulatedMachine.tcp;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.intervention.Intervention;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Faults of the agent that must not change what DNS answers. */
class OwnFaultsTest {
  private final SimulatedMachine m = SimulatedMachine.ready();

  private CheckStatus inCatalog() {
    m.commit();
    return m.catalog.registry().instances("web").getFirst().status();
  }

  @Test
  void aCheckThatCannotRunKeepsItsStatus_andRunsAgain() {
    m.file("web.json", declares(service("web", tcp("web_tcp", "web"))));
    m.finds("web_tcp", CheckStatus.PASSING, "");
    for (int i = 0; i < 60; i++) {
      m.pass(SECOND);
      for (long run : List.copyOf(m.running.keySet())) {
        m.running.remove(run);
        m.take(new Input.NotRun(run));
      }
    }
    assertEquals(CheckStatus.PASSING, inCatalog());
    m.pass(10 * SECOND);
    m.finds("web_tcp", CheckStatus.CRITICAL, "");
    assertEquals(CheckStatus.CRITICAL, inCatalog());
  }

  @Test
  void aTtlDoesNotExpireWhileTheAgentCannotAcceptReports() {
    AtomicBoolean accepts = new AtomicBoolean();
    m.state =
        new LocalState(
            new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 1), accepts::get);
    m.take(new Input.Restored(List.of(), List.of()));
    m.observe();
    m.file("web.json", declares(service("web", SimulatedMachine.ttl("beat", "web"))));
    m.handle(new Input.Report(1, "beat", CheckStatus.PASSING, ""));
    m.pass(50 * SECOND);
    assertEquals(CheckStatus.PASSING, inCatalog());
    accepts.set(true);
    m.pass(20 * SECOND);
    assertEquals(CheckStatus.CRITICAL, inCatalog());
  }

  private void startAs(Node node, Duration settleNew, Intervention... stored) {
    m.state = new LocalState(new Settings(node, Declaration.NONE, settleNew, 1));
    m.take(new Input.Restored(List.of(), List.of(), List.of(stored), 1));
    m.take(new Input.FilesInEffect(new TreeMap<>(m.files)));
  }

  @Test
  void aMachineWithTheNameOfAnotherRemovesNothingUntilItIsAccepted() {
    m.declare("web.json", declares(service("web")));
    m.files.clear();
    startAs(Node.ofAgent(SimulatedMachine.NAME, "id-2", "10.0.0.2"), Duration.ZERO);
    m.observe();
    for (int i = 0; i < 20; i++) {
      assertEquals(1, m.submitted.size());
      Output.Submission next = m.submitted.remove();
      assertInstanceOf(Command.Register.class, next.command());
      m.take(new Input.Settled(next.number(), new CommandOutcome.Failed("the name is taken")));
      m.pass(5 * SECOND);
    }
    m.commit();
    assertEquals(List.of(), m.catalog.registry().instances("web"));
  }

  @Test
  void aStoredMaintenanceIsWrittenIfALateCommandHasRegisteredItsService() {
    m.files.put("web.json", declares(service("web")));
    Intervention.Key key = new Intervention.Key(Intervention.Kind.MAINTENANCE, "web");
    startAs(
        SimulatedMachine.NODE,
        Duration.ofSeconds(3),
        new Intervention(key, 0, "", "root", 1, Intervention.NO_EXPIRY));
    m.observe();
    m.commit();
    m.apply(
        new Command.Register(
            SimulatedMachine.NODE, false, List.of(service("web").service()), List.of()));
    m.observe();
    m.pass(4 * SECOND);
    assertEquals(CheckStatus.CRITICAL, inCatalog());
  }

  @Test
  void aCheckThatALateCommandHasWrittenIsCorrectedAfterTheWriteOfItsService() {
    m.declare("web.json", declares(service("web")));
    Service moved = Service.of("web", "web", 81);
    m.file("web.json", declares(new ServiceDefinition(moved, List.of())));
    Check late =
        new Check(
            "web_tcp", "web_tcp", CheckStatus.PASSING, "", "", "web", "web", List.of(), "tcp", 1);
    m.apply(new Command.Register(SimulatedMachine.NODE, false, List.of(), List.of(late)));
    m.observe();
    m.file("check.json", declares(tcp("web_tcp", "web")));
    assertEquals(CheckStatus.CRITICAL, inCatalog());
  }
}
