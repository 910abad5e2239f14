package io.discovery.rolling;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.discovery.api.FeatureAgent;
import io.discovery.catalog.Command;
import io.discovery.rolling.part.Doubt;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.util.List;

/** Machines that exist only in the catalog, each with an instance of {@code web}. */
record OtherMachines(FeatureAgent agent) {
  void register(String... nodes) {
    for (String node : nodes) {
      setStatus(node, "passing");
    }
  }

  void setStatus(String node, String status) {
    agent.put(
        "/v1/catalog/register",
        """
        {'Node': '%s', 'Address': '192.0.2.1', 'Service': {'Service': 'web'},
         'Check': {'Name': 'c', 'ServiceID': 'web', 'Status': '%s'}}
        """
            .formatted(node, status));
  }

  /** Declares a turn of the node as its agent would, in one state after the other. */
  void declare(String node, Turn.State... states) {
    for (Turn.State state : states) {
      String problem = state == Turn.State.FAILED ? "check c: refused" : "";
      Turn.Request request =
          new Turn.Request("t", List.of("web"), false, state, "alice", "update", 60_000, problem);
      declare(node, request);
    }
  }

  /** Declares a turn of a Puppet run. */
  void declareChange(String node, Turn.State state, Doubt... doubts) {
    Turn.Run run =
        new Turn.Run(
            List.of(), 1, "", List.of(), false, new Turn.Assessment(false, false, List.of(doubts)));
    declare(
        node, new Turn.Request("t", List.of("web"), false, state, "Puppet", "", 60_000, "", run));
  }

  private void declare(String node, Turn.Request request) {
    long version = RollingState.in(agent.parts().state()).of(node).version();
    Command command = new RollingCommands.Declare(node, version, List.of(request));
    assertInstanceOf(
        Command.Result.Done.class,
        agent.parts().catalog().submit(command).toCompletableFuture().join().result());
  }
}
