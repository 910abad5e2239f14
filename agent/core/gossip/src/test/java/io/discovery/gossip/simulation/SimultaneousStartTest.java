package io.discovery.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.gossip.Input;
import io.discovery.gossip.Output;
import io.discovery.gossip.Output.Event.Change;
import io.discovery.gossip.Output.Event.Changed;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Machines that start at the same time, as after a power failure, join through one member while the
 * pool still receives the updates about the others. {@code -Dgossip.joins=1000 -Dgossip.runs=10}.
 */
@Tag("seeds")
class SimultaneousStartTest {
  private static final int MEMBERS = Integer.getInteger("gossip.joins", 21);
  private static final int RUNS = Integer.getInteger("gossip.runs", 60);
  private static final double LOSS = 0.01;

  /** All machines start within this time. */
  private static final long WITHIN_NANOS = 2 * World.SECOND;

  /**
   * Limit for a thousand machines; of twenty the last one knows all others after about one second.
   */
  private static final double MAX_SECONDS = 10;

  private static final long SIMULATED_NANOS = 60 * World.SECOND;

  @Test
  void simultaneouslyStartedMembersSoonKnowEachOther() {
    double[] seconds = new double[RUNS];
    for (int seed = 0; seed < RUNS; seed++) {
      seconds[seed] = new Joins(seed).allKnowAll();
    }
    Arrays.sort(seconds);
    String all = "%.1f s, at most %.1f s".formatted(seconds[RUNS / 2], seconds[RUNS - 1]);
    System.out.println("all know all after " + all);
    assertTrue(seconds[RUNS - 1] < MAX_SECONDS, all);
  }

  private static final class Joins implements World.Observer {
    private final Pool pool;
    private int known;
    private long lastJoin;

    Joins(long seed) {
      pool = new Pool(seed, MEMBERS, LOSS, false, this);
    }

    double allKnowAll() {
      World world = pool.world;
      Machine first = pool.machines.getFirst();
      world.start(first);
      for (Machine machine : pool.machines.subList(1, MEMBERS)) {
        world.at(
            world.random.nextLong(WITHIN_NANOS),
            () -> {
              world.start(machine);
              world.deliver(machine, new Input.Join(7, List.of(first.endpoint), false));
            });
      }
      world.runUntil(SIMULATED_NANOS);
      return known < MEMBERS * (MEMBERS - 1)
          ? Double.POSITIVE_INFINITY
          : (lastJoin - WITHIN_NANOS) / 1e9;
    }

    @Override
    public void reported(Machine at, Output.Event event) {
      if (event instanceof Changed changed
          && changed.change() == Change.JOINED
          && !changed.member().name().equals(at.name())) {
        known++;
        lastJoin = pool.world.now();
      }
    }
  }
}
