package io.discovery.catalog;

import java.util.List;

/** The commands that change which instances are expected. */
public interface ExpectedCommands {
  /**
   * An agent names all instances that its files declare. The result is a conflict while its node is
   * not registered.
   *
   * @param serviceIds those that are neither registered nor absent have no effect
   * @param autoscaled whether the removal of the node retires the machine
   * @param incomplete whether a file is refused, and may declare further instances
   * @param withdrawn if incomplete, the ids that the agent has seen disappear from its files
   */
  record Declare(
      String node,
      List<String> serviceIds,
      boolean autoscaled,
      boolean incomplete,
      List<String> withdrawn)
      implements Command.Expected {
    public Declare {
      serviceIds = List.copyOf(serviceIds);
      withdrawn = List.copyOf(withdrawn);
    }

    public Declare(String node, List<String> serviceIds, boolean autoscaled) {
      this(node, serviceIds, autoscaled, /* incomplete= */ false, List.of());
    }
  }

  /** An agent is about to leave permanently, so the removal of its node retires the machine. */
  record Leave(String node) implements Command.Expected {}

  /**
   * Ends the absences of a machine, and removes its node if its agent has failed. The result is a
   * conflict if the machine is unknown.
   *
   * @param alsoRunning whether a machine that still runs is retired if it is shut down soon
   */
  record Retire(String node, String author, boolean alsoRunning) implements Command.Expected {
    /** Longest author that is kept, characters. */
    public static final int MAX_AUTHOR = 128;

    public Retire(String node, String author) {
      this(node, author, /* alsoRunning= */ false);
    }
  }

  /**
   * Ends the timed maintenance of absent instances and failed machines that is over.
   *
   * @param wallClock of the leader, ms since the epoch. The cluster time lags after an outage.
   */
  record EndMaintenance(long wallClock) implements Command.Expected {}

  /** Removes what has expired at the cluster time of this command. */
  record Expire() implements Command.Expected {}
}
