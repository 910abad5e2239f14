package io.discovery.localstate;

import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.service;
import static io.discovery.localstate.SimulatedMachine.tcp;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A machine that was registered through the catalog API gets its own agent. */
class TakeoverTest {
  private final SimulatedMachine m =
      new SimulatedMachine(new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 7));

  @Test
  void aRegisteredServiceStaysHealthyUntilTheNewAgentsFirstResult() {
    registered("web_tcp", "web", CheckStatus.PASSING);
    agentStarts(tcp("web_tcp", "web"));
    assertEquals(CheckStatus.PASSING, m.status("web_tcp"));
    assertTrue(m.run("web_tcp").isPresent());
    m.finds("web_tcp", CheckStatus.CRITICAL, "connection refused");
    assertEquals(CheckStatus.CRITICAL, m.status("web_tcp"));
  }

  @Test
  void aRegisteredCheckThatNoFileDeclaresIsDeregistered() {
    registered("other", "web", CheckStatus.PASSING);
    agentStarts(tcp("web_tcp", "web"));
    assertNull(m.status("other"));
    assertEquals(CheckStatus.CRITICAL, m.status("web_tcp"));
  }

  @ParameterizedTest
  @CsvSource({"web, CRITICAL", "'', PASSING"})
  void onlyAPassingCheckOfTheSameServiceMakesItHealthy(String service, CheckStatus status) {
    registered("web_tcp", service, status);
    agentStarts(tcp("web_tcp", "web"));
    assertEquals(CheckStatus.CRITICAL, m.status("web_tcp"));
  }

  @Test
  void aRefusedCheckDoesNotUseTheRegisteredStatus() {
    registered("web_tcp", "web", CheckStatus.PASSING);
    Problem misspelt = new Problem("web.json", Position.START, "http", "", "no URL", "write one");
    agentStarts(SimulatedMachine.check("web_tcp", "web", new CheckKind.Refused(misspelt)));
    assertEquals(CheckStatus.CRITICAL, m.status("web_tcp"));
  }

  private void registered(String check, String serviceId, CheckStatus status) {
    Check known = Samples.check(check, serviceId, "tcp", status);
    m.apply(
        new Command.Register(
            SimulatedMachine.NODE, false, List.of(Service.of("web", "web", 80)), List.of(known)));
  }

  private void agentStarts(CheckDefinition check) {
    m.files.put("web.json", declares(service("web", check)));
    m.boot();
  }
}
