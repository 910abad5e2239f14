package io.discovery.localstate.rolling;

import io.discovery.catalog.RollingState;
import io.discovery.catalog.Turn;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One restart on this machine, as it is stored across restarts of the agent.
 *
 * @param alone ids of the instances that their service has no other of. They are not drained,
 *     because that would only prolong the outage.
 * @param forced whether it went on without a grant
 * @param problem why it has failed or was aborted
 */
public record LocalTurn(
    Order order, Phase phase, Outcome outcome, List<String> alone, boolean forced, String problem) {
  public LocalTurn {
    alone = List.copyOf(alone);
  }

  /**
   * What a command asks for.
   *
   * @param id never used before on this machine
   * @param awaited ids of the instances that must be healthy afterwards
   * @param graceMillis time between the drain and the restart
   * @param timeoutMillis longest time for the restart, and again for the checks after it
   * @param requestedAt ms since the epoch
   */
  public record Order(
      String id,
      List<String> serviceIds,
      List<String> awaited,
      boolean reboot,
      String author,
      String reason,
      long graceMillis,
      long timeoutMillis,
      long requestedAt) {
    public Order {
      serviceIds = List.copyOf(serviceIds);
      awaited = List.copyOf(awaited);
    }

    /** Whether this restart also does the other one. */
    boolean covers(Order other) {
      return reboot == other.reboot && (reboot || serviceIds.containsAll(other.serviceIds));
    }

    boolean overlaps(Order other) {
      return reboot || other.reboot || !Collections.disjoint(serviceIds, other.serviceIds);
    }

    /** The restart in words. */
    public String what() {
      return reboot ? "the reboot" : "the restart of " + String.join(", ", serviceIds);
    }
  }

  /** The steps of a turn. */
  public enum Phase {
    /** The restart is due, but no command waits to do it. */
    PENDING,
    /** A command waits for the slots. */
    WAITING,
    /** The instances leave the answers, and the grace period runs. */
    DRAINING,
    /** The command may begin. */
    READY,
    RUNNING,
    /** The checks must pass on new results. */
    CHECKING,
    /** An instance has not come back. The turn keeps its slots until it does. */
    FAILED,
    DONE,
    /** The command has failed without harm, or an operator has released the turn. */
    ABORTED;

    /** Whether the instances are kept out of the answers. */
    public boolean drains() {
      return this == DRAINING || this == READY || this == RUNNING || this == CHECKING;
    }

    /** Whether nothing has been restarted yet, and a command waits. */
    boolean isBeforeStart() {
      return this == WAITING || this == DRAINING || this == READY;
    }

    public boolean isOver() {
      return this == DONE || this == ABORTED;
    }
  }

  /** How the restart itself has ended. */
  public enum Outcome {
    UNKNOWN,
    SUCCEEDED,
    FAILED
  }

  LocalTurn in(Phase next) {
    return in(next, "");
  }

  LocalTurn in(Phase next, String why) {
    String line = why.replaceAll("\\p{Cntrl}+", " ").strip();
    int length = line.codePointCount(0, line.length());
    String cut =
        line.substring(0, line.offsetByCodePoints(0, Math.min(length, RollingState.MAX_TEXT / 2)));
    return new LocalTurn(order, next, outcome, alone, forced, cut);
  }

  LocalTurn checking(Outcome ended) {
    return new LocalTurn(order, Phase.CHECKING, ended, alone, forced, "");
  }

  /** The turn for the catalog; null if the catalog is to forget it. */
  Turn.@Nullable Request request() {
    Turn.State state =
        switch (phase) {
          case PENDING -> Turn.State.PENDING;
          case WAITING -> Turn.State.WAITING;
          case DRAINING, READY, RUNNING, CHECKING -> Turn.State.HELD;
          case FAILED -> Turn.State.FAILED;
          case DONE -> Turn.State.DONE;
          case ABORTED -> null;
        };
    return state == null
        ? null
        : new Turn.Request(
            order.id(),
            order.serviceIds(),
            order.reboot(),
            state,
            order.author(),
            order.reason(),
            order.graceMillis() + order.timeoutMillis(),
            problem);
  }
}
