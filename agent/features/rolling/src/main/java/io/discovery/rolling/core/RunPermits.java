package io.discovery.rolling.core;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.rolling.part.RestartBudget;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import io.discovery.rolling.part.Turn.State;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The leader's decision which machines may start an extra run of Puppet. Times are monotonic, ns.
 * One thread.
 *
 * <p>A permit is no slot: the run asks for its turn as any other does. So permits are not
 * replicated, and a new leader costs at most some needless runs.
 */
public final class RunPermits {
  /** How long a run has to ask for its turn, before another machine gets its permit. */
  static final long VALID = 60 * TimedTurn.SECOND;

  /** Permits at a time in a small datacenter: the most JRubies that a Puppet server defaults to. */
  static final int MIN_PERMITS = 4;

  /** About one machine in so many is in a regular run at any time. */
  private static final int NODES_PER_PERMIT = 100;

  private static final long MIN_RETRY_MILLIS = 3000;

  /** All machines of a service together ask about twice a second. */
  private static final long RETRY_MILLIS_PER_MACHINE = 500;

  /** By folded node name. */
  private final Map<String, Permit> permits = new TreeMap<>();

  private record Permit(Turn turn, long until) {}

  /**
   * Whether a machine may start Puppet.
   *
   * @param retryMillis when to ask again if it may not
   */
  public record Answer(boolean granted, long retryMillis) {}

  /**
   * Decides about a run for a pending or failed turn.
   *
   * @param early whether the run may begin while another turn still has the slot, so that its
   *     catalog is ready when that turn ends
   * @param millis the cluster time, by which some obstacles end
   */
  public Answer request(
      Snapshot state, String node, String id, boolean early, long now, long millis) {
    release(node);
    permits
        .entrySet()
        .removeIf(it ->
            now >= it.getValue().until()
                || awaitingRun(state, it.getKey(), it.getValue().turn().request().id()) == null);
    Turn turn = awaitingRun(state, node, id);
    if (turn == null) {
      return new Answer(false, MIN_RETRY_MILLIS);
    }
    int most = Math.max(MIN_PERMITS, state.registry().nodes().size() / NODES_PER_PERMIT);
    if (permits.size() < most
        && turn.instances().values().stream()
            .allMatch(service -> hasRoom(state, service, node, turn, early, millis))) {
      permits.put(FoldedNames.fold(node), new Permit(turn, now + VALID));
      return new Answer(true, 0);
    }
    return new Answer(false, retryMillis(state, turn));
  }

  /** Ends the permit of a machine that could not start Puppet. */
  public void release(String node) {
    permits.remove(FoldedNames.fold(node));
  }

  private static @Nullable Turn awaitingRun(Snapshot state, String node, String id) {
    return RollingState.in(state).of(node).turns().stream()
        .filter(turn -> turn.request().id().equals(id))
        .filter(turn -> turn.state() == State.PENDING || turn.state() == State.FAILED)
        .findFirst()
        .orElse(null);
  }

  private boolean hasRoom(
      Snapshot state, String service, String node, Turn turn, boolean early, long millis) {
    boolean paused = RollingState.in(state).pauseOf(service) != null;
    if (turn.state() == State.FAILED) {
      return !paused;
    }
    RestartBudget budget = new RestartBudget(state, service, millis);
    long queued =
        count(state, RollingState.in(state).waiting(), service, State.WAITING)
            + permits.values().stream().filter(it -> it.turn().concerns(service)).count();
    permits.forEach((other, permit) -> budget.hold(other, permit.turn()));
    if (budget.obstacle(node, turn).isEmpty() || budget.needsNewCatalog(node, turn)) {
      // One more than the limit, because a waiting primary needs the runs of its standbys.
      return queued <= budget.limit();
    }
    return early
        && !paused
        && count(state, RollingState.in(state).holding(), service, State.FAILED) == 0
        && queued < count(state, RollingState.in(state).holding(), service, State.HELD);
  }

  private static long retryMillis(Snapshot state, Turn turn) {
    long most = 0;
    for (String service : turn.instances().values()) {
      Collection<String> nodes =
          state.registry().instances(service).stream().map(it -> it.node().value().name()).toList();
      most = Math.max(most, count(state, nodes, service, State.PENDING));
    }
    return Math.max(MIN_RETRY_MILLIS, most * RETRY_MILLIS_PER_MACHINE);
  }

  private static long count(Snapshot state, Collection<String> nodes, String service, State in) {
    return nodes.stream()
        .flatMap(node -> RollingState.in(state).of(node).turns().stream())
        .filter(turn -> turn.state() == in && turn.concerns(service) && !turn.isRemoval())
        .count();
  }
}
