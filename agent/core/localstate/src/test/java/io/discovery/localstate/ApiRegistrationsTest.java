package io.discovery.localstate;

import static io.discovery.catalog.registry.CheckStatus.PASSING;
import static io.discovery.localstate.SimulatedMachine.NODE;
import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.service;
import static io.discovery.localstate.SimulatedMachine.tcp;
import static io.discovery.localstate.SimulatedMachine.ttl;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is stored of registrations over the API, and when their callers get an answer. */
class ApiRegistrationsTest {
  private final SimulatedMachine m = SimulatedMachine.ready();

  private void register(ServiceDefinition given) {
    m.handle(new Input.Register(m.ticket(), given, false));
  }

  private static Output.Storing put(ServiceDefinition given) {
    return new Output.Storing.PutService(given);
  }

  @Test
  void aSeparateCheckIsStoredUntilItIsDeregistered() {
    m.take(new Input.RegisterCheck(m.ticket(), ttl("job", "")));
    m.handle(new Input.DeregisterCheck(m.ticket(), "job"));
    assertEquals(
        List.of(new Output.Storing.PutCheck(ttl("job", "")), new Output.Storing.DropCheck("job")),
        m.stored);
    assertNull(m.status("job"));
  }

  @Test
  void aStoredSeparateCheckIsRestoredWithoutBeingStoredAgain() {
    m.state = new LocalState(new Settings(NODE, Declaration.NONE, Duration.ZERO, 3));
    m.take(new Input.Restored(List.of(), List.of(ttl("job", ""))));
    assertEquals(Set.of("job"), m.view.checks().keySet());
    assertEquals(List.of(), m.stored);
  }

  @Test
  void aStoredServiceIsDeletedIfTheAgentNowDeclaresItsId() {
    m.state = new LocalState(new Settings(NODE, declares(service("consul")), Duration.ZERO, 3));
    m.take(new Input.Restored(List.of(service("consul", ttl("old", "consul"))), List.of()));
    assertEquals(List.of(new Output.Storing.DropService("consul")), m.stored);
    assertTrue(m.warnings.getLast().contains("service consul is deleted"));
    assertEquals(Set.of(), m.view.checks().keySet());
    assertEquals(Set.of(), m.view.services().keySet(), "the agent does not list its own service");
  }

  @Test
  void aDeregisteredCheckLeavesItsStoredServiceAndTheOthersStay() {
    register(service("web", ttl("a", "web"), ttl("b", "web")));
    m.take(new Input.DeregisterCheck(m.ticket(), "a"));
    assertEquals(put(service("web", ttl("b", "web"))), m.stored.getLast());
    assertEquals(Set.of("b"), m.view.checks().keySet());
  }

  @Test
  void aRepeatedRegistrationStoresEachCheckOnce() {
    register(service("web", ttl("a", "web")));
    m.stored.clear();
    register(service("web", tcp("a", "web")));
    assertEquals(List.of(put(service("web", tcp("a", "web")))), m.stored);
  }

  @Test
  void aCheckThatMovesIsStoredOnlyInItsNewPlace() {
    register(service("web", ttl("a", "web")));
    m.stored.clear();
    register(service("db", ttl("a", "db")));
    assertEquals(List.of(put(service("web")), put(service("db", ttl("a", "db")))), m.stored);
    m.stored.clear();
    m.handle(new Input.RegisterCheck(m.ticket(), ttl("a", "")));
    assertEquals(List.of(put(service("db")), new Output.Storing.PutCheck(ttl("a", ""))), m.stored);
    assertEquals("", requireNonNull(m.inCatalog("a")).serviceId());
  }

  @Test
  void aFilePermanentlyTakesOverACheck() {
    m.take(new Input.RegisterCheck(m.ticket(), ttl("job", "")));
    m.file("job.json", declares(tcp("job", "")));
    assertEquals(new Output.Storing.DropCheck("job"), m.stored.getLast());
    assertEquals(1, m.logged("check taken over id=job file=job.json").size());
    m.remove("job.json");
    assertEquals(Set.of(), m.view.checks().keySet());
  }

  @Test
  void theCheckOfAFileCannotBeDeregistered() {
    m.file("job.json", declares(ttl("job", "")));
    m.take(new Input.DeregisterCheck(m.ticket(), "job"));
    assertFalse(requireNonNull(m.refusal).unknown());
    assertEquals(Set.of("job"), m.view.checks().keySet());
  }

  @ParameterizedTest
  @ValueSource(strings = {"inside", "separate", "serfHealth"})
  void theAgentsOwnChecksCannotBeReplacedOrDeregistered(String id) {
    Declaration own =
        new Declaration(
            List.of(service("consul", ttl("inside", "consul"))), List.of(ttl("separate", "")));
    m.restart(new Settings(NODE, own, Duration.ZERO, 3));
    m.take(new Input.RegisterCheck(m.ticket(), tcp(id, "")));
    assertFalse(requireNonNull(m.refusal).unknown());
    m.take(new Input.DeregisterCheck(m.ticket(), id));
    assertFalse(requireNonNull(m.refusal).unknown());
    assertEquals(List.of(), m.stored);
  }

  static Stream<Input> changes() {
    return Stream.of(
        new Input.Register(99, service("db"), false),
        new Input.RegisterCheck(99, ttl("b", "web")),
        new Input.Report(99, "a", PASSING, ""),
        new Input.DeregisterCheck(99, "a"),
        new Input.DeregisterService(99, "web"));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void aCallerIsAnsweredWhenTheAgentSeesItsChangeInTheCatalog(Input change) {
    register(service("web", ttl("a", "web")));
    m.take(change);
    while (!m.submitted.isEmpty()) {
      Output.Submission next = m.submitted.remove();
      m.take(new Input.Settled(next.number(), m.outcome(m.apply(next.command()))));
    }
    assertFalse(m.finished.contains(99L));
    m.observe();
    assertTrue(m.finished.contains(99L));
  }
}
