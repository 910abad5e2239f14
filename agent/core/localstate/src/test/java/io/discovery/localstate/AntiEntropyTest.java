package io.discovery.localstate;

import static io.discovery.catalog.registry.CheckStatus.CRITICAL;
import static io.discovery.catalog.registry.CheckStatus.PASSING;
import static io.discovery.localstate.SimulatedMachine.SECOND;
import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.service;
import static io.discovery.localstate.SimulatedMachine.tcp;
import static io.discovery.localstate.SimulatedMachine.ttl;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The size and number of commands, and what follows their refusal or failure. */
class AntiEntropyTest {
  private final SimulatedMachine m = SimulatedMachine.ready();

  private static final String RESERVED = "web belongs to frontends";

  private void answer(CommandOutcome outcome) {
    m.take(new Input.Settled(m.submitted.remove().number(), outcome));
  }

  /** The ids of the services in each command that has no answer yet. */
  private List<List<String>> batches() {
    return m.submitted.stream()
        .map(each -> ((Command.Register) each.command()).services())
        .map(services -> services.stream().map(Service::id).toList())
        .toList();
  }

  private void declareServices(int count) {
    m.file(
        "many.json",
        new Declaration(
            IntStream.range(0, count)
                .mapToObj(i -> service("s" + i, ttl("c" + i, "s" + i)))
                .toList(),
            List.of()));
  }

  @Test
  void manyServicesAreSentOnceInLimitedBatchesTogetherWithTheirChecks() {
    int perBatch = AntiEntropy.MAX_BATCH / 2;
    declareServices(perBatch + 1);
    assertEquals(List.of(perBatch, 1), batches().stream().map(List::size).toList());
    assertEquals(1, ((Command.Register) m.submitted.getLast().command()).checks().size());
  }

  @Test
  void aRefusedBatchIsRepeatedInALimitedNumberOfSingleCommands() {
    int count = AntiEntropy.MAX_IN_FLIGHT + 3;
    declareServices(count);
    answer(new CommandOutcome.Refused("invalid"));
    assertEquals(AntiEntropy.MAX_IN_FLIGHT, m.submitted.size());
    assertTrue(batches().stream().allMatch(ids -> ids.size() == 1));
    m.commit();
    assertEquals(count, requireNonNull(m.entry()).services().size());
  }

  @Test
  void aRefusedServiceDoesNotBlockOthersAndIsRetriedAfterThirtySeconds() {
    declareServices(2);
    answer(new CommandOutcome.Refused("invalid"));
    String refused = batches().getFirst().getFirst();
    answer(new CommandOutcome.Refused("invalid"));
    assertTrue(m.warnings.getLast().contains("]: invalid; the agent retries"));
    m.commit();
    assertEquals(1, requireNonNull(m.entry()).services().size());
    m.passAndCommit(29 * SECOND);
    assertFalse(m.hasService(refused));
    m.pass(SECOND);
    assertEquals(List.of(List.of(refused)), batches());
  }

  @Test
  void aServiceWhoseChangeAReservationRefusesCanStillBecomeCritical() {
    m.file("web.json", declares(service("web", ttl("a", "web"))));
    m.handle(new Input.Report(m.ticket(), "a", PASSING, ""));
    m.file(
        "web.json",
        declares(new ServiceDefinition(Service.of("web", "web", 81), List.of(tcp("a", "web")))));
    answer(new CommandOutcome.Refused(RefusalCode.NAME_RESERVED, RESERVED));
    assertEquals(List.of(List.of()), batches(), "the check is sent without its service");
    m.commit();
    assertEquals(CRITICAL, m.status("a"));
    assertTrue(
        m.state.serviceReport(m.now, "web").declared().getFirst().problem().contains(RESERVED));
    assertTrue(m.state.serviceReport(m.now, "web").declared().getFirst().reserved());
  }

  @Test
  void aRefusedCheckIsRetriedAsSoonAsItsServiceChangesInTheCatalog() {
    m.declare("web.json", declares(service("web")));
    m.file("check.json", declares(ttl("a", "web")));
    answer(new CommandOutcome.Refused("unknown service"));
    assertEquals(List.of(), batches());
    m.declare("web.json", declares(new ServiceDefinition(Service.of("web", "web", 81), List.of())));
    assertEquals(CRITICAL, m.status("a"));
  }

  @Test
  void anUnreachableCatalogIsLoggedOnceForEachOutage() {
    for (int outage = 1; outage <= 2; outage++) {
      declareServices(outage);
      for (int attempt = 0; attempt < 3; attempt++) {
        answer(new CommandOutcome.Failed("no leader"));
        assertEquals(outage, m.logged("cannot update the catalog (no leader)").size());
        m.pass(SECOND);
      }
      m.commit();
    }
  }

  @Test
  void aDeniedServiceIsOneWarningAndDoesNotHoldBackTheHealthOfOthers() {
    m.declare("web.json", declares(service("web", ttl("a", "web"))));
    m.file("db.json", declares(service("db", ttl("b", "db"))));
    denyServicesFor(20);
    m.take(new Input.Report(m.ticket(), "a", PASSING, ""));
    denyServicesFor(6);
    assertEquals(PASSING, m.status("a"));
    denyServicesFor(60);
    assertEquals(1, m.warnings.stream().filter(it -> it.contains("Permission denied")).count());
    assertEquals(1, m.logged("cannot update the catalog").size());
    m.passAndCommit(5 * SECOND);
    assertTrue(m.hasService("db"));
  }

  @Test
  void manyDeniedServicesDoNotHoldBackARemoval() {
    m.declare("web.json", declares(service("web")));
    declareServices(AntiEntropy.MAX_IN_FLIGHT);
    denyServicesFor(20);
    m.file("web.json", new Declaration(List.of(), List.of()));
    denyServicesFor(6);
    assertFalse(m.hasService("web"));
  }

  private void denyServicesFor(int seconds) {
    for (int i = 0; i < seconds; i++) {
      m.pass(SECOND);
      for (Output.Submission each : List.copyOf(m.submitted)) {
        if (each.command() instanceof Command.Register c && !c.services().isEmpty()) {
          m.submitted.remove(each);
          m.take(
              new Input.Settled(
                  each.number(), new CommandOutcome.Failed("Permission denied", true)));
        }
      }
      m.commit();
    }
  }
}
