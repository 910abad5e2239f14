package io.discovery.simulator;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.rolling.core.LocalTurn;
import io.discovery.rolling.core.LocalTurn.Outcome;
import io.discovery.rolling.core.LocalTurn.Phase;
import io.discovery.rolling.core.Order;
import io.discovery.rolling.core.RunResult;
import io.discovery.rolling.core.Turns;
import io.discovery.simulator.world.RandomSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A model of Puppet and its guard on one machine. Its runs apply the newest commit to the service
 * {@link #SERVICE}; they are killed, and their resources fail.
 */
final class PuppetRuns {
  static final String SERVICE = "web";

  /** A bad commit shows its fault before the proof of the first machine is over. */
  static final Order.Proof PROOF = new Order.Proof(Map.of(), 3000, 500);

  private static final long SECOND = 1_000_000_000L;
  private static final long LONGEST_FAULT_DELAY = 2 * SECOND;

  private final String name;
  private final Repository repository;
  private final RandomSource random;
  private Commit applied = Commit.FIRST;
  private Commit catalog = Commit.FIRST;
  private boolean unfinished;
  private @Nullable Order order;
  private long endsAt;
  private int runs;

  /** A version of the code. */
  record Commit(int number, boolean bad) {
    static final Commit FIRST = new Commit(0, false);

    boolean has(Fault fault) {
      return bad && List.of(Fault.values()).indexOf(fault) == number % Fault.values().length;
    }
  }

  /** What a bad commit does. */
  enum Fault {
    /** The service dies a moment after each start. */
    DIES,
    LOSES_CHECKS,
    CLOSES_PORT
  }

  /** The code that all machines share. */
  interface Repository {
    Commit head();

    /** Called when a machine gets a commit in the turn of that order. */
    void applied(String node, Commit commit, LocalTurn turn, boolean wasBad);
  }

  PuppetRuns(String name, Repository repository, RandomSource random) {
    this.name = name;
    this.repository = repository;
    this.random = random;
  }

  Commit applied() {
    return applied;
  }

  boolean isCurrent() {
    return applied.equals(repository.head()) && !unfinished;
  }

  /** When the service dies that starts now. */
  long diesAt(long now) {
    return applied.has(Fault.DIES) ? now + random.between(0, LONGEST_FAULT_DELAY) : Long.MAX_VALUE;
  }

  void kill() {
    order = null;
  }

  /** Takes one step; returns whether it has restarted the service. */
  boolean step(Turns turns, long now, boolean up, boolean faulty) {
    Order own = order;
    if (own == null) {
      if (!isCurrent() && random.oneIn(10)) {
        begin(turns, now, up);
      }
      return false;
    }
    turns.renew(own.id(), now);
    LocalTurn turn = RollingMachine.turnOf(turns, own);
    if (turn == null || !turn.phase().holds() || turn.phase() == Phase.DRAINING) {
      if (turn == null || turn.phase() == Phase.PENDING || turn.phase().isOver() || now >= endsAt) {
        turns.postpone(own.id(), now);
        order = null;
      }
      return false;
    }
    return inTurn(turns, turn, now, faulty);
  }

  private boolean inTurn(Turns turns, LocalTurn turn, long now, boolean faulty) {
    String id = turn.order().id();
    if (turn.phase() == Phase.READY && !turn.drains()) {
      turns.drain(id, now);
    } else if (turn.phase() == Phase.READY) {
      turns.start(id, now);
      boolean wasBad = applied.bad();
      applied = catalog;
      unfinished = true;
      endsAt = now + random.between(0, SECOND);
      repository.applied(name, catalog, turn, wasBad);
      return true;
    } else if (turn.phase() != Phase.RUNNING) {
      order = null;
    } else if (now >= endsAt) {
      unfinished = faulty && random.oneIn(8);
      List<String> ids = List.of(SERVICE);
      RunResult result =
          new RunResult(
              ids,
              List.of(),
              List.of("File[a]"),
              "" + catalog.number(),
              unfinished ? "failed" : "",
              false);
      turns.report(id, unfinished ? Outcome.FAILED : Outcome.SUCCEEDED, result, now);
    }
    return false;
  }

  private void begin(Turns turns, long now, boolean up) {
    List<String> ids = List.of(SERVICE);
    Map<String, CheckStatus> before =
        Map.of(SERVICE, up ? CheckStatus.PASSING : CheckStatus.CRITICAL);
    Order next =
        new Order(
            name + "-run-" + ++runs,
            ids,
            List.of(),
            false,
            "Puppet",
            "",
            RollingMachine.GRACE_MILLIS,
            RollingMachine.TIMEOUT_MILLIS,
            0,
            new Order.Proof(before, PROOF.firstMillis(), PROOF.laterMillis()),
            new Order.PuppetRun(up ? ids : List.of(), 1));
    if (turns.begin(next, now).isEmpty()) {
      order = next;
      catalog = repository.head();
      endsAt = now + random.between(SECOND, 15 * SECOND);
    }
  }
}
