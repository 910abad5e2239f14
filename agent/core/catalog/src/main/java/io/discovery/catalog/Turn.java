package io.discovery.catalog;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One restart of a node's instances, in the replicated state.
 *
 * @param instances names of the services whose slots the turn needs, by the ids of their instances.
 *     They are stored because a program may deregister itself while it restarts.
 * @param queued index at which the turn was first declared; earlier turns are granted first
 * @param sinceMillis cluster time of the last change of its state
 */
public record Turn(
    Request request, SortedMap<String, String> instances, long queued, long sinceMillis) {
  public Turn {
    instances = Collections.unmodifiableSortedMap(new TreeMap<>(instances));
  }

  /** The states of a turn. Their order is part of {@code rolling.proto}. */
  public enum State {
    /** The restart is due, but no command waits to do it. */
    PENDING,
    /** A command waits for the slots. */
    WAITING,
    /** The turn has its slots. */
    HELD,
    /** An instance has not come back, so the turn keeps its slots. */
    FAILED,
    /** The restart is complete. The turn remains to show the progress. */
    DONE,
    /** An operator has ended the turn, and its agent has not seen that yet. */
    RELEASED;

    /** Whether the instances of such a turn count as unavailable. */
    public boolean holds() {
      return this == HELD || this == FAILED;
    }
  }

  /**
   * What the node's agent says about a turn.
   *
   * @param id unique on the node
   * @param reboot whether the turn needs all instances of the node, not only the named ones
   * @param limitMillis how long the turn may hold its slots before its node is overdue
   * @param problem why it has failed
   */
  public record Request(
      String id,
      List<String> serviceIds,
      boolean reboot,
      State state,
      String author,
      String reason,
      long limitMillis,
      String problem) {
    public Request {
      serviceIds = List.copyOf(serviceIds);
    }

    Request in(State next) {
      return new Request(id, serviceIds, reboot, next, author, reason, limitMillis, problem);
    }
  }

  public State state() {
    return request.state();
  }

  /** Whether the turn needs a slot of that service. */
  public boolean concerns(String service) {
    String folded = FoldedNames.fold(service);
    return instances.values().stream().anyMatch(each -> FoldedNames.fold(each).equals(folded));
  }

  Turn in(State next, long now) {
    return new Turn(request.in(next), instances, queued, now);
  }
}
