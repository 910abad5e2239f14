package io.discovery.simulator.agents;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForeignRegistrationsTest {
  private static final Node NODE = Node.ofAgent("n", "", "10.0.0.1");

  private final ForeignRegistrations foreign = new ForeignRegistrations();
  private Snapshot catalog = Snapshot.EMPTY;

  @Test
  void aServiceThatAnotherToolRegistersAfterTheFirstAnswerMustStay() {
    register("own");
    foreign.read(1);
    foreign.commandObserved(1);
    register("stray");
    assertTrue(foreign.contains(catalog, NODE.name(), "stray"));
  }

  /**
   * The agent reads the catalog, gets the answer to its first command, and then reads its files.
   */
  @Test
  void theFirstComparisonMayIncludeWhatWasReadBeforeTheFirstAnswer() {
    register("own");
    register("stray");
    foreign.read(2);
    foreign.commandObserved(1);
    assertFalse(foreign.contains(catalog, NODE.name(), "stray"));
  }

  private void register(String service) {
    Command command =
        new Command.Register(NODE, false, List.of(Service.of(service, service, 80)), List.of());
    if (service.equals("own")) {
      foreign.submitted(command);
    }
    catalog = Apply.apply(catalog, catalog.index() + 1, 0, command).next();
    foreign.applied(NODE.name(), command, catalog);
  }
}
