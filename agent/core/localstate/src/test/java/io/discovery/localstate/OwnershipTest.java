package io.discovery.localstate;

import static io.discovery.localstate.SimulatedMachine.SECOND;
import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.service;
import static io.discovery.localstate.SimulatedMachine.tcp;
import static io.discovery.localstate.SimulatedMachine.ttl;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.Declaration;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class OwnershipTest {

  private SimulatedMachine m = SimulatedMachine.ready();

  @Test
  void aRegistrationOverTheApiIsStoredAndItsCallerWaitsForTheCatalog() {
    long ticket = m.ticket();
    m.take(new Input.Register(ticket, service("api", ttl("api_ttl", "api")), false));
    assertEquals(
        List.of(new Output.Storing.PutService(service("api", ttl("api_ttl", "api")))), m.stored);
    assertFalse(m.finished.contains(ticket));
    m.commit();
    assertTrue(m.finished.contains(ticket));
    assertTrue(m.hasService("api"));
  }

  @Test
  void callersDoNotWaitForAnUnreachableCatalog() {
    long ticket = m.ticket();
    m.take(new Input.Register(ticket, service("api"), false));
    m.take(
        new Input.Settled(m.submitted.remove().number(), new CommandOutcome.Failed("no leader")));
    assertTrue(m.finished.contains(ticket));
    long slow = m.ticket();
    m.pass(SECOND);
    m.take(new Input.Register(slow, service("api2"), false));
    m.pass(2 * SECOND);
    assertTrue(m.finished.contains(slow));
    m.commit();
    assertTrue(m.hasService("api") && m.hasService("api2"));
  }

  @Test
  void idsThatAFileDeclaresCannotBeRegisteredOverTheApi() {
    m.file("/etc/web.json", declares(service("web", tcp("web_tcp", "web"))));
    m.take(new Input.Register(m.ticket(), service("web"), false));
    assertTrue(Objects.requireNonNull(m.refusal).message().contains("/etc/web.json"));
    m.take(new Input.RegisterCheck(m.ticket(), ttl("web_tcp", "web")));
    assertTrue(Objects.requireNonNull(m.refusal).message().contains("/etc/web.json"));
    m.take(new Input.Register(m.ticket(), service("x", ttl("web_tcp", "x")), false));
    assertNotNull(m.refusal);
    assertEquals(List.of(), m.stored);
  }

  @Test
  void aFilePermanentlyTakesOverAnIdOfTheApi() {
    m.handle(new Input.Register(m.ticket(), service("web", ttl("old", "web")), false));
    m.declare("web.json", declares(service("web", tcp("new", "web"))));
    assertEquals(1, m.logged("service taken over id=web file=web.json").size());
    assertEquals(new Output.Storing.DropService("web"), m.stored.getLast());
    assertNull(m.status("old"));
    assertNotNull(m.status("new"));
    m.undeclare("web.json");
    assertFalse(m.hasService("web"), "the old registration must not return");
  }

  @Test
  void aServiceOfAFileCanBeDeregisteredUntilAReloadOrAChange() {
    m.declare("web.json", declares(service("web", tcp("web_tcp", "web"))));
    m.handle(new Input.DeregisterService(m.ticket(), "web"));
    assertFalse(m.hasService("web"));
    m.file("other.json", declares(service("other")));
    m.passAndCommit(120 * SECOND);
    assertFalse(m.hasService("web"), "it must not return while its file is unchanged");
    m.handle(new Input.Reloaded());
    assertTrue(m.hasService("web"));
    assertNotNull(m.status("web_tcp"));
    m.handle(new Input.DeregisterService(m.ticket(), "web"));
    assertNull(m.status("web_tcp"));
    m.declare("web.json", declares(service("web", ttl("web_tcp", "web"))));
    assertNotNull(m.status("web_tcp"));
  }

  @Test
  void aServiceOfTheApiIsDeregisteredWithItsChecks() {
    m.take(new Input.Register(m.ticket(), service("api", ttl("in", "api")), false));
    m.take(new Input.RegisterCheck(m.ticket(), ttl("beside", "api")));
    m.declare("check.json", declares(tcp("filed", "api")));
    assertNotNull(m.status("filed"));
    m.handle(new Input.DeregisterService(m.ticket(), "api"));
    assertFalse(m.hasService("api"));
    assertTrue(m.stored.contains(new Output.Storing.DropService("api")));
    assertTrue(m.stored.contains(new Output.Storing.DropCheck("beside")));
    assertEquals(List.of("filed"), List.copyOf(m.view.pending().keySet()));
    m.take(new Input.DeregisterService(m.ticket(), "api"));
    assertTrue(Objects.requireNonNull(m.refusal).unknown());
    m.take(new Input.DeregisterCheck(m.ticket(), "in"));
    assertTrue(Objects.requireNonNull(m.refusal).unknown());
  }

  @Test
  void anotherRegistrationKeepsExistingChecksUnlessTheyAreReplaced() {
    m.take(new Input.Register(m.ticket(), service("api", ttl("a", "api")), false));
    m.take(new Input.RegisterCheck(m.ticket(), ttl("c", "api")));
    m.take(new Input.Report(m.ticket(), "a", CheckStatus.PASSING, ""));
    m.handle(new Input.Register(m.ticket(), service("api", ttl("b", "api")), false));
    assertEquals(CheckStatus.PASSING, m.status("a"));
    assertNotNull(m.status("b"));
    assertNotNull(m.status("c"));
    m.handle(new Input.Register(m.ticket(), service("api", ttl("b", "api")), true));
    assertNull(m.status("a"));
    assertNotNull(m.status("b"));
    assertNull(m.status("c"));
  }

  @Test
  void aCheckForAnUnknownServiceIsRefused() {
    m.take(new Input.RegisterCheck(m.ticket(), ttl("t", "nope")));
    assertTrue(Objects.requireNonNull(m.refusal).unknown());
    assertTrue(m.refusal.message().contains("\"nope\""));
  }

  @Test
  void registrationsOfTheApiAreRestoredUnlessAFileDeclaresTheirId() {
    m.take(new Input.Register(m.ticket(), service("api", ttl("t", "api")), false));
    m.handle(new Input.Report(m.ticket(), "t", CheckStatus.PASSING, "good"));
    m.state =
        new LocalState(new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 3));
    m.stored.clear();
    m.file("web.json", declares(service("web")));
    m.observe();
    m.handle(
        new Input.Restored(
            List.of(service("api", ttl("t", "api")), service("web", ttl("w", "web"))), List.of()));
    assertEquals(CheckStatus.PASSING, m.status("t"));
    assertNull(m.status("w"));
    assertEquals(List.of(new Output.Storing.DropService("web")), m.stored);
  }

  @Test
  void theAgentsOwnServiceCannotBeChangedOverTheApi() {
    m =
        new SimulatedMachine(
            new Settings(
                SimulatedMachine.NODE, declares(service("consul")), Duration.ofSeconds(9), 3));
    m.boot();
    assertTrue(m.hasService("consul"), "it must be registered without a settle time");
    m.take(new Input.DeregisterService(m.ticket(), "consul"));
    assertFalse(Objects.requireNonNull(m.refusal).unknown());
    m.take(new Input.Register(m.ticket(), service("consul"), false));
    assertNotNull(m.refusal);
  }

  @Test
  void ofTwoFilesWithTheSameIdTheFirstIsInEffect() {
    m.file("a.json", declares(service("web", tcp("a", "web"))));
    m.declare("b.json", declares(service("web", tcp("b", "web"))));
    assertTrue(m.warnings.getLast().contains("in a.json and ignores the one in b.json"));
    assertNotNull(m.status("a"));
    assertNull(m.status("b"));
    m.undeclare("a.json");
    assertNull(m.status("a"));
    assertNotNull(m.status("b"));
  }
}
