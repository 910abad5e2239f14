package io.discovery.localstate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * If other clients may change the tags of a service, the latest change or registration sets the
 * tags.
 */
class TagOverrideTest {
  /** A cluster manager of a database does this when another machine becomes the primary. */
  @Test
  void theLatestRegistrationOfAServiceSetsItsTags() {
    SimulatedMachine m = SimulatedMachine.ready();
    register(m, "replica");
    register(m, "primary");
    assertEquals(List.of("primary"), tags(m));
    register(m, "replica");
    assertEquals(List.of("replica"), tags(m));
  }

  @Test
  void tagsOfOtherClientsStayUntilTheNextRegistration() {
    SimulatedMachine m = SimulatedMachine.ready();
    register(m, "blue");
    changeInCatalog(m, "green");
    m.passAndCommit(2 * FullComparison.INTERVAL * 2);
    assertEquals(List.of("green"), tags(m));
    register(m, "blue");
    assertEquals(List.of("blue"), tags(m));
  }

  @Test
  void aFileSetsTheTagsWhenTheyChangeButNotAfterARestart() {
    SimulatedMachine m = SimulatedMachine.ready();
    m.declare("web.json", new Declaration(List.of(tagged("blue")), List.of()));
    changeInCatalog(m, "green");
    m.restart(new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 7));
    assertEquals(List.of("green"), tags(m));
    m.declare("web.json", new Declaration(List.of(tagged("red")), List.of()));
    assertEquals(List.of("red"), tags(m));
  }

  private static void register(SimulatedMachine m, String tag) {
    m.handle(new Input.Register(m.ticket(), tagged(tag), false));
  }

  private static void changeInCatalog(SimulatedMachine m, String tag) {
    m.apply(
        new Command.Register(
            SimulatedMachine.NODE, true, List.of(tagged(tag).service()), List.of()));
    m.observe();
    m.commit();
  }

  private static ServiceDefinition tagged(String tag) {
    Service web = Service.of("web", "web", 80, tag);
    return new ServiceDefinition(
        new Service(
            web.id(),
            web.name(),
            web.tags(),
            web.address(),
            web.port(),
            web.taggedAddresses(),
            web.meta(),
            web.weights(),
            true),
        List.of());
  }

  private static List<String> tags(SimulatedMachine m) {
    return Objects.requireNonNull(Objects.requireNonNull(m.entry()).services().get("web"))
        .value()
        .tags();
  }
}
