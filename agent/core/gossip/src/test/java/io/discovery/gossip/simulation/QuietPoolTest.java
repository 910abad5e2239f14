package io.discovery.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.gossip.Input;
import io.discovery.gossip.Output;
import io.discovery.gossip.Output.Event.Change;
import io.discovery.gossip.Output.Event.Changed;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A pool without faults except lost packets and now and then a closed connection. For a day of a
 * thousand members use {@code -Dgossip.members=1000 -Dgossip.minutes=1440}; for ten thousand
 * members {@code -Dgossip.members=10000 -Dgossip.minutes=10} with 8 GB of heap.
 */
class QuietPoolTest {
  private static final int MEMBERS = Integer.getInteger("gossip.members", 100);
  private static final int MINUTES = Integer.getInteger("gossip.minutes", 30);
  private static final long SEED = Long.getLong("gossip.first", 2);
  private static final double LOSS = 0.01;

  @Test
  void noLiveMemberIsReportedAsFailed() {
    List<String> failures = new ArrayList<>();
    World.Observer observer =
        new World.Observer() {
          @Override
          public void reported(Machine at, Output.Event event) {
            if (event instanceof Changed changed && changed.change() == Change.FAILED) {
              failures.add(at.name() + " reports " + changed.member().name() + " failed");
            }
          }
        };
    Pool pool = new Pool(SEED, MEMBERS, LOSS, false, observer).formed();
    World world = pool.world;
    for (int minute = 1; minute <= MINUTES; minute++) {
      Machine one = pool.machines.get(world.random.nextInt(MEMBERS));
      Machine other = pool.machines.get(world.random.nextInt(MEMBERS));
      world.deliver(one, new Input.ConnectionLost(other.name()));
      world.runUntil(minute * 60L * World.SECOND);
      if (minute % 60 == 0) {
        System.out.printf(
            "%d hours, %d steps, %d false alarms%n", minute / 60, world.steps, failures.size());
      }
    }
    assertEquals(List.of(), failures);
  }
}
