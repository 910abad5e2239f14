package io.discovery.localstate;

import static io.discovery.catalog.registry.CheckStatus.CRITICAL;
import static io.discovery.localstate.SimulatedMachine.SECOND;
import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.service;
import static io.discovery.localstate.SimulatedMachine.ttl;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.registry.Service;
import io.discovery.localstate.ServiceReport.SyncStatus;
import io.discovery.localstate.definition.ServiceDefinition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The facts from which {@code discovery why} explains a service. */
class ServiceReporterTest {
  private final SimulatedMachine m = SimulatedMachine.ready(Duration.ofSeconds(2));

  private ServiceReport.Declared web() {
    return m.state.serviceReport(m.now, "WEB").declared().getFirst();
  }

  @Test
  void theReportFollowsAServiceOnItsWayIntoTheCatalog() {
    m.file("web.json", declares(service("web")));
    assertEquals(SyncStatus.SETTLING, web().syncStatus());
    m.pass(2 * SECOND);
    assertEquals(SyncStatus.IN_PROGRESS, web().syncStatus());
    m.take(
        new Input.Settled(m.submitted.remove().number(), new CommandOutcome.Failed("no leader")));
    assertEquals(SyncStatus.KEPT, web().syncStatus());
    assertEquals("no leader", web().problem());
    m.passAndCommit(SECOND);
    assertEquals(SyncStatus.REGISTERED, web().syncStatus());
    assertEquals("", web().problem());
  }

  @Test
  void theChecksOfTheServiceAndTheNodeAreReportedWithTheirFiles() {
    m.file("web.json", declares(service("web", ttl("a", "web")), service("db", ttl("b", "db"))));
    m.take(new Input.RegisterCheck(m.ticket(), ttl("c", "")));
    assertEquals(
        List.of("a:web.json", "c:"),
        web().checks().stream().map(each -> each.check().id() + ":" + each.file()).toList());
  }

  @Test
  void aRepeatedResultDoesNotResetTheAgeOfTheStatus() {
    m.file("web.json", declares(service("web", ttl("a", "web"))));
    for (int i = 0; i < 3; i++) {
      m.take(new Input.Report(m.ticket(), "a", CRITICAL, ""));
      m.pass(SECOND);
    }
    assertEquals(3 * SECOND, web().checks().getFirst().unchanged());
    assertEquals(SECOND, web().checks().getFirst().sinceResult());
  }

  @Test
  void removedInstancesAreReportedWithTheCauseAndTheLatestFirst() {
    Service first = Service.of("web1", "web", 80);
    Service second = Service.of("web2", "web", 81);
    m.file("a.json", declares(new ServiceDefinition(first, List.of()), service("db")));
    m.file("b.json", declares(new ServiceDefinition(second, List.of())));
    m.remove("a.json");
    m.pass(SECOND);
    m.take(new Input.DeregisterService(m.ticket(), "web2"));
    assertEquals(
        List.of(
            new ServiceReport.Gone(second, new Owner.File("b.json"), true, "", 0),
            new ServiceReport.Gone(first, new Owner.File("a.json"), false, "", SECOND)),
        m.state.serviceReport(m.now, "web").gone());
  }

  @Test
  void aRefusedChangeIsReportedBetweenItsAttempts_untilOneSucceeds() {
    m.file("web.json", declares(service("web")));
    m.passAndCommit(2 * SECOND);
    m.take(new Input.RegisterCheck(m.ticket(), ttl("c", "web")));
    var denied = new CommandOutcome.Failed("ACL not found", true);
    m.take(new Input.Settled(m.submitted.remove().number(), denied));
    m.pass(SECOND);
    assertEquals("the catalog refused it: ACL not found", web().problem());
    assertEquals("ACL not found", m.view.refusal());
    m.commit();
    assertEquals("", web().problem() + m.view.refusal());
  }
}
