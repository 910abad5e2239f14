package io.discovery.gossip.simulation;

import io.discovery.catalog.Snapshot;
import io.discovery.gossip.GossipSnapshot;
import io.discovery.gossip.Input;
import io.discovery.world.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One pool whose gossip is blocked for a while, or whose server is rebuilt, while machines die.
 * Three rules are checked all the time: a running machine stays in DNS, a dead one leaves it, and a
 * blocked port is reported.
 */
final class OutageRun {
  private static final long SECOND = World.SECOND;
  private static final long STEP_NANOS = SECOND / 4;

  /** The longest time until a dead machine has left DNS, and until a block is reported. */
  private static final long NOTICE_NANOS = 90 * SECOND;

  /** Members look for failed ones every 30 s, at random. */
  private static final long RETURN_NANOS = 600 * SECOND;

  private final World world;
  private final List<Machine> machines;
  private final LeaderCatalog.Bug bug;
  private Machine leader;
  private LeaderCatalog catalog;

  OutageRun(long seed, LeaderCatalog.Bug bug) {
    this.bug = bug;
    int size = new SplittableRandom(seed).nextInt(5, 25);
    Pool pool = new Pool(seed, size, 0.001, false, new World.Observer() {}).formed();
    world = pool.world;
    machines = pool.machines;
    leader = machines.getFirst();
    catalog = new LeaderCatalog(world, leader, Snapshot.EMPTY, bug);
  }

  /** Returns the simulated time, ns. */
  long execute() {
    pass(10 * SECOND);
    world.at(world.now() + world.random.nextLong(120 * SECOND), this::killOne);
    if (world.random.nextInt(4) == 0) {
      rebuildServer();
    } else {
      blockGossip();
    }
    long end = world.now() + RETURN_NANOS;
    pass(NOTICE_NANOS);
    while (catalog.reportsRisk()) {
      require(world.now() < end, "the risk is still reported after the repair");
      pass(SECOND);
    }
    pass(NOTICE_NANOS);
    return world.now();
  }

  private void killOne() {
    Machine last = machines.getLast();
    last.unplugged = world.random.nextBoolean();
    world.kill(last);
  }

  /** The rule is removed machine by machine, as Puppet does it. */
  private void blockGossip() {
    machines.forEach(each -> each.side = 1 + each.index);
    long end = world.now() + NOTICE_NANOS;
    // The last machine of a shorter block cannot be told from a single unreachable one.
    while (!catalog.reportsRisk()) {
      require(world.now() < end, "the blocked port is not reported");
      pass(SECOND);
    }
    pass(world.random.nextLong(2 * NOTICE_NANOS));
    if (world.random.nextBoolean()) {
      leader = machines.get(1);
      catalog = new LeaderCatalog(world, leader, catalog.state(), bug);
    }
    List<Machine> order = new ArrayList<>(machines);
    Collections.shuffle(order, world.random);
    long apart = world.random.nextBoolean() ? 0 : world.random.nextLong(10 * SECOND);
    for (Machine each : order) {
      each.side = 0;
      pass(apart);
    }
  }

  /** The server knows no member, and has the catalog of a backup. Each agent joins it by itself. */
  private void rebuildServer() {
    world.kill(leader);
    world.runUntil(world.now() + world.random.nextLong(30 * SECOND));
    leader.snapshot = GossipSnapshot.NOTHING;
    world.start(leader);
    catalog = new LeaderCatalog(world, leader, catalog.state(), bug);
    Input join = new Input.Join(1, List.of(leader.endpoint), true);
    for (Machine each : machines.subList(1, machines.size())) {
      world.at(world.now() + world.random.nextLong(45 * SECOND), () -> world.deliver(each, join));
    }
  }

  private void pass(long nanos) {
    long end = world.now() + nanos;
    while (world.now() < end) {
      world.runUntil(world.now() + STEP_NANOS);
      catalog.step();
      for (Machine each : machines) {
        if (each.isRunning() != catalog.isInDns(each)) {
          require(!each.isRunning(), "a running machine has left DNS");
          require(world.now() - each.stoppedAt < NOTICE_NANOS, "a dead machine stays in DNS");
        }
      }
    }
  }

  private void require(boolean rule, String otherwise) {
    if (!rule) {
      throw new Violation(
          "%s at second %d, among %d".formatted(otherwise, world.now() / SECOND, machines.size()));
    }
  }
}
