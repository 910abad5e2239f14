package io.discovery.catalog;

import io.discovery.catalog.rolling.RollingState;
import io.discovery.catalog.rolling.Turn;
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

  /** Ends a pause, an allowance or an acceptance; conflicts if there is none. */
  record Resume(Decision decision) implements Command.Rolling {}

  /** For that long, grants every turn, and requires no instance to come back. */
  record Allow(Decision decision, long millis) implements Command.Rolling {}

  /** Declares the doubts about the change of one service as intended. */
  record Accept(Decision decision) implements Command.Rolling {}

  /** A signal stops the node's agent. Its instances count as unavailable once the node has left. */
  record Stop(String node) implements Command.Rolling {}

  /**
   * Ends the open turns of a node, and forgets that it was stopped; conflicts if neither applies.
   */
  record Release(String node, Decision decision) implements Command.Rolling {}
}
