package io.discovery.simulator.bootstrap;

import io.discovery.raft.bootstrap.BootstrapPlan;
import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.simulator.Coverage;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The run of one seed. Machines start one after the other while faults occur. After the last fault,
 * all servers must belong to one cluster within a bound. In some runs the cluster is given up then
 * and recovered on one machine.
 */
final class BootstrapRun {
  private static final long SECOND = 1_000_000_000L;

  /**
   * The number of machines, and the number of servers that each expects. That is more than half of
   * them, except for the six machines, which may legitimately form two clusters.
   */
  private static final int[][] SIZES = {
    {3, 3}, {3, 3}, {4, 3}, {4, 4}, {5, 3}, {5, 3}, {5, 3}, {5, 4}, {5, 5}, {7, 5}, {6, 3}, {2, 2}
  };

  /**
   * The time within which all servers must belong to a cluster after the last fault, ns: a lost
   * query (10 s), the wait for each of six servers that do not propose a plan (10 s each), some
   * refused plans with at most 16 s between them, and three seconds to join.
   */
  private static final long MAX_CONVERGENCE_NANOS = 180 * SECOND;

  private static final long POLL_NANOS = SECOND;
  private static final int ONE_IN_IS_RECOVERED = 3;

  private final World world;
  private final Coverage coverage = new Coverage();
  private final BootstrapChecker checker;
  private final BootstrapCluster testbed;
  private final BootstrapFaults faults;
  private final RandomSource random;
  private final long lastStart;

  /** A machine whose address all others have. */
  private final int known;

  BootstrapRun(World world, BootstrapBugSeams seams) {
    this.world = world;
    random = world.random();
    int[] size = SIZES[random.below(SIZES.length)];
    BootstrapFaults.Wipes wipes = wipes();
    // A machine that loses an accepted plan may accept another one. No protocol can prevent that;
    // only the guarantees for server ids hold then.
    checker =
        new BootstrapChecker(coverage, wipes != BootstrapFaults.Wipes.ANY && 2 * size[1] > size[0]);
    testbed = new BootstrapCluster(world, seams, coverage, checker, size[1]);
    List<String> addresses = addresses(size[0]);
    known = BootstrapCluster.slot(addresses.getFirst());
    for (int i = 0; i < size[0]; i++) {
      testbed.addMachine(addresses);
    }
    lastStart = lastStart();
    faults = new BootstrapFaults(testbed, wipes, Math.max(5 * SECOND, lastStart / 10));
  }

  private BootstrapFaults.Wipes wipes() {
    int draw = random.below(10);
    return draw < 6
        ? BootstrapFaults.Wipes.NONE
        : draw < 9 ? BootstrapFaults.Wipes.FREE : BootstrapFaults.Wipes.ANY;
  }

  /** Every machine has the addresses of all, or that of one machine. */
  private List<String> addresses(int machines) {
    if (machines > 2 && random.oneIn(6)) {
      return List.of(BootstrapCluster.address(random.below(machines)));
    }
    List<String> all = new ArrayList<>();
    for (int i = 0; i < machines; i++) {
      all.add(BootstrapCluster.address(i));
    }
    return random.shuffled(all);
  }

  private long lastStart() {
    int draw = random.below(20);
    return draw < 12 ? 5 * SECOND : draw < 19 ? 120 * SECOND : 1800 * SECOND;
  }

  /**
   * Carries out the run.
   *
   * @throws Violation if an invariant was violated
   */
  Coverage run() {
    coverage.add(Coverage.Counter.RUNS);
    for (PeerMachine each : testbed.machines) {
      world.after(random.between(0, lastStart), each::start);
    }
    if (random.below(10) < 7) {
      faults.groups(testbed.expect);
    }
    faults.scheduleNext();
    world.runUntil(lastStart + random.between(5 * SECOND, 60 * SECOND));
    faults.stop();
    world.log(() -> "faults ended");
    testbed.endFaults();
    converge();
    world.log(() -> "final power loss of all machines");
    testbed.machines.forEach(each -> each.end(true));
    testbed.endFaults();
    converge();
    if (coverage.of(Coverage.Counter.RELEASED_PLANS) == 0 && checker.clusters() == 1) {
      coverage.add(Coverage.Counter.WITHOUT_REFUSAL);
    }
    if (checker.clusters() == 1 && random.oneIn(ONE_IN_IS_RECOVERED) && missing().isEmpty()) {
      ClusterRebuild rebuilding = new ClusterRebuild(testbed, testbed.machines.get(known));
      rebuilding.execute();
      converge(rebuilding::missing);
    }
    coverage.add(Coverage.Counter.EVENTS, world.happened());
    coverage.add(Coverage.Counter.MILLIS, world.now() / 1_000_000);
    return coverage;
  }

  /**
   * Waits until all servers belong to the cluster. A server that cannot must report what the
   * operator has to do.
   */
  private void converge() {
    converge(this::missing);
  }

  private void converge(Supplier<String> missingNow) {
    long begun = world.now();
    String missing = "";
    while (world.now() < begun + MAX_CONVERGENCE_NANOS) {
      world.runUntil(world.now() + POLL_NANOS);
      missing = missingNow.get();
      if (missing.isEmpty()) {
        return;
      }
    }
    String what = missing;
    boolean blocked = false;
    for (PeerMachine each : testbed.machines) {
      blocked |= isBlocked(each);
    }
    Violation.unless(
        blocked,
        () -> "%d s after the last fault: %s".formatted(MAX_CONVERGENCE_NANOS / SECOND, what));
  }

  private String missing() {
    Set<UUID> clusters = new HashSet<>();
    for (PeerMachine each : testbed.machines) {
      BootstrapState memory = memory(each);
      UUID cluster = memory.cluster();
      if (cluster == null
          && checker.clusters() > 1
          && describeState(each).contains(" clusters: ")) {
        continue;
      }
      if (cluster == null || !each.isUp()) {
        return "m%d has no cluster: %s".formatted(each.slot, describeState(each));
      }
      clusters.add(cluster);
    }
    Violation.unless(
        clusters.size() == 1 || checker.allowsSeveral(),
        () -> "there is more than one cluster: " + clusters);
    return "";
  }

  private BootstrapState memory(PeerMachine machine) {
    UUID id = machine.id();
    BootstrapState memory = id == null ? null : checker.durable(id);
    return memory == null ? BootstrapState.fresh(new UUID(0, 0)) : memory;
  }

  private static String describeState(PeerMachine machine) {
    PeerProcess run = machine.process();
    return run == null ? "down" : run.core.statusText();
  }

  /**
   * An accepted plan can block a server for ever if a member of the plan has lost its data. The
   * server must report that.
   */
  private boolean isBlocked(PeerMachine machine) {
    BootstrapState memory = memory(machine);
    BootstrapPlan promise = memory.promise();
    if (promise == null || memory.cluster() != null || !testbed.hasWipedMember(promise)) {
      return false;
    }
    coverage.add(Coverage.Counter.BLOCKED);
    Violation.unless(
        describeState(machine).contains("was created again"),
        () ->
            "m%d does not report what blocks it: %s"
                .formatted(machine.slot, describeState(machine)));
    return true;
  }
}
