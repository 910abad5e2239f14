package io.discovery.localstate;

import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.tcp;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.ServiceDefinition;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChecksByNameTest {
  private final SimulatedMachine m = SimulatedMachine.ready();

  @BeforeEach
  void declareTheCheck() {
    m.declare("check.json", declares(tcp("port", "web")));
  }

  @Test
  void anInstanceOfAProgramGetsTheCheckThatHasItsName() {
    register("web-1");
    assertEquals("web-1", serviceOf("port"));
    assertEquals(CheckStatus.CRITICAL, m.status("port"));
    assertEquals(1, m.logged("check port in check.json has the name of a service").size());
    m.finds("port", CheckStatus.PASSING, "open");
    assertEquals(CheckStatus.PASSING, m.status("port"));
  }

  @Test
  void instancesOfFilesAndOfProgramsEachGetACopy() {
    m.declare("web.json", declares(instance("web-1")));
    assertEquals("web-1", serviceOf("port"));
    register("web-2");
    assertEquals("web-1", serviceOf("port:web-1"));
    assertEquals("web-2", serviceOf("port:web-2"));
    assertNull(m.inCatalog("port"));

    m.handle(new Input.DeregisterService(m.ticket(), "web-2"));
    assertEquals("web-1", serviceOf("port"));
    assertNull(m.inCatalog("port:web-1"));
  }

  @Test
  void anInstanceWithTheIdHasTheCheckAloneWhileItIsRegistered() {
    register("web-canary");
    register("web");
    assertEquals("web", serviceOf("port"));
    m.handle(new Input.DeregisterService(m.ticket(), "web"));
    assertEquals("web-canary", serviceOf("port"));
  }

  @Test
  void theCopiesEndWithTheFileOfTheCheck() {
    register("web-1");
    register("web-2");
    m.undeclare("check.json");
    assertNull(m.inCatalog("port:web-1"));
    assertNull(m.inCatalog("port:web-2"));
  }

  private void register(String id) {
    m.handle(new Input.Register(m.ticket(), instance(id), false));
  }

  private static ServiceDefinition instance(String id) {
    return new ServiceDefinition(Service.of(id, "web", 80), List.of());
  }

  private String serviceOf(String checkId) {
    return requireNonNull(m.inCatalog(checkId)).serviceId();
  }
}
