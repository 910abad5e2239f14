package io.discovery.catalog;

import java.util.List;

/** The commands that change {@link RollingState}. */
public interface RollingCommands {
  /**
   * Replaces the open turns of a node. It conflicts unless the node's turns still have that
   * version, so a delayed copy cannot free a slot that was granted since.
   */
  record Declare(String node, long version, List<Turn.Request> requests)
      implements Command.Rolling {
    public Declare {
      requests = List.copyOf(requests);
    }
  }

  /**
   * Who decides about a service, and why.
   *
   * @param service its name; empty for all services
   */
  record Decision(String service, String author, String reason) {
    @Override
    public String toString() {
      return (service.isEmpty() ? "all services" : service)
          + " by "
          + author
          + (reason.isEmpty() ? "" : ": " + reason);
    }
  }

  /** Grants no further turn to healthy instances. */
  record Pause(Decision decision) implements Command.Rolling {}

  /** Ends a pause; conflicts if there is none. */
  record Resume(Decision decision) implements Command.Rolling {}

  /** Ends the open turns of a node; conflicts if there is none. */
  record Release(String node, Decision decision) implements Command.Rolling {}
}
