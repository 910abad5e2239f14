package io.discovery.simulator;

import io.discovery.world.RandomSource;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The line between two datacenters. Its connections deliver in order, as TCP does: lost packets
 * become delays. While the line is cut in one direction, a connection that sends there is broken,
 * and both ends close it after a silence.
 */
final class WanLine {
  private static final long MILLI = 1_000_000;
  private static final long SILENCE_NANOS = 5_000 * MILLI;
  private static final long MAX_PHASE_NANOS = 20_000 * MILLI;
  private static final long MAX_RETRANSMISSION_NANOS = 3_000 * MILLI;

  private final World world;
  private final RandomSource random;
  private final long latency;
  private final boolean[] cut = new boolean[2];
  private int lossPermille;
  private boolean faulty = true;

  WanLine(World world) {
    this.world = world;
    random = world.random();
    latency = random.between(MILLI, 150 * MILLI);
    change();
  }

  private void change() {
    boolean both = faulty && random.oneIn(5);
    cut[0] = both || (faulty && random.oneIn(8));
    cut[1] = both || (faulty && random.oneIn(8));
    lossPermille = faulty && random.nextBoolean() ? random.below(200) : 0;
    if (faulty) {
      world.after(random.between(0, MAX_PHASE_NANOS), this::change);
    }
  }

  void endFaults() {
    faulty = false;
    change();
  }

  /** Returns a new connection; null while the line is cut. */
  @Nullable Connection connect() {
    return cut[0] || cut[1] ? null : new Connection();
  }

  /** A connection; the direction 0 carries requests, 1 their answers. */
  final class Connection {
    private final long[] lastArrival = new long[2];
    private final boolean[] broken = new boolean[2];
    private final List<Runnable> whenClosed = new ArrayList<>();
    private boolean closed;

    void send(int direction, Runnable arrival) {
      if (cut[direction] && !broken[direction]) {
        broken[direction] = true;
        world.after(SILENCE_NANOS, this::close);
      }
      if (!broken[direction] && !closed) {
        long delay =
            latency
                + (random.permille(lossPermille) ? random.between(0, MAX_RETRANSMISSION_NANOS) : 0);
        lastArrival[direction] = Math.max(lastArrival[direction], world.now() + delay);
        // What was sent may arrive after the sender has closed its end.
        world.after(lastArrival[direction] - world.now(), arrival);
      }
    }

    boolean isClosed() {
      return closed;
    }

    void whenClosed(Runnable action) {
      whenClosed.add(action);
    }

    void close() {
      if (!closed) {
        closed = true;
        whenClosed.forEach(Runnable::run);
      }
    }
  }
}
