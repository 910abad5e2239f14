package io.discovery.gossip.simulation;

import io.discovery.gossip.Input;
import io.discovery.gossip.Member;
import io.discovery.gossip.MembershipPolicy;
import io.discovery.gossip.Output;
import io.discovery.gossip.Settings;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.swim.SwimRules;
import io.discovery.gossip.swim.Timing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * One run of a small pool: random faults for a while, after which all member lists must soon be
 * correct.
 */
final class SimulationRun implements World.Observer {
  private static final int MIN_MEMBERS = 3;
  private static final int MAX_MEMBERS = 12;
  private static final long FAULTS_NANOS = 90 * World.SECOND;

  /**
   * The two sides of a partition find each other by attempts that are half a minute apart, and
   * members exchange their complete state as often, each time with a random one.
   */
  private static final long RECOVERY_NANOS = 300 * World.SECOND;

  /** Time in which all members detect a failure in a pool without other faults. */
  private static final long DETECTION_NANOS = 40 * World.SECOND;

  /** Time in which all members learn that a member is removed or has returned. */
  private static final long RETURN_NANOS = 5 * World.SECOND;

  private static final long RETRY_NANOS = 10 * World.SECOND;

  private final PoolChecker checker;
  private final World world;
  private final SplittableRandom random;
  private final SwimRules rules;
  private final List<Machine> pool = new ArrayList<>();
  private int events;

  private SimulationRun(long seed, SwimRules rules) {
    this.world = new World(seed, this);
    this.checker = new PoolChecker(world);
    this.random = world.random;
    this.rules = rules;
  }

  static void execute(long seed, SwimRules rules) {
    SimulationRun run = new SimulationRun(seed, rules);
    try {
      run.execute();
    } catch (IllegalStateException e) {
      throw run.checker.violation(String.valueOf(e));
    }
  }

  private void execute() {
    int members = random.nextInt(MIN_MEMBERS, MAX_MEMBERS + 1);
    for (int i = 0; i < members; i++) {
      build("node-" + i);
    }
    world.network.duplicated = 0.01;
    world.start(pool.getFirst());
    for (Machine machine : pool.subList(1, members)) {
      world.runUntil(world.now() + random.nextLong(World.SECOND));
      world.start(machine);
      join(machine);
    }
    long until = world.now() + FAULTS_NANOS;
    while (world.now() < until) {
      world.runUntil(world.now() + random.nextLong(10 * World.SECOND));
      injectFault();
    }
    endFaults();
    world.runUntil(world.now() + RECOVERY_NANOS);
    checker.check(pool);
    removeAndReturn();
  }

  /**
   * After a member was removed and has returned, its next failure must be detected like any other.
   */
  private void removeAndReturn() {
    List<Machine> live = pool.stream().filter(Machine::isRunning).toList();
    if (live.size() < 2) {
      return;
    }
    Machine victim = live.getFirst();
    Machine operator = live.getLast();
    kill(victim);
    world.runUntil(world.now() + DETECTION_NANOS);
    checker.note(operator.name() + " removes " + victim.name());
    world.deliver(operator, new Input.ForceLeave(victim.name(), true));
    world.runUntil(world.now() + RETURN_NANOS);
    world.start(victim);
    join(victim);
    world.runUntil(world.now() + RETURN_NANOS);
    kill(victim);
    world.runUntil(world.now() + DETECTION_NANOS);
    checker.checkFailed(live.subList(1, live.size()), victim);
  }

  @Override
  public void sent(Machine from, Output.Packet packet) {
    checker.sent(from, packet);
  }

  /** An operator repeats a join that has reached no member. */
  @Override
  public void reported(Machine at, Output.Event event) {
    checker.reported(at, event);
    if (event instanceof Output.Event.Left) {
      boolean known =
          isConnected()
              && pool.stream().allMatch(each -> each.pausedUntil < world.now())
              && world.network.loss == 0
              && checker.isKnownToAll(at);
      at.hasLeft = true;
      checker.stopped(at, known ? Member.Status.LEFT : null);
    }
    if (event instanceof Output.Event.JoinEnded ended && ended.contacted() == 0) {
      int run = at.run;
      world.at(
          world.now() + RETRY_NANOS,
          () -> {
            if (at.run == run && at.isRunning()) {
              join(at);
            }
          });
    }
  }

  private boolean isConnected() {
    return pool.stream().noneMatch(each -> each.side != 0);
  }

  private Machine build(String name) {
    String id = "id-" + pool.size();
    long seed = random.nextLong();
    Machine machine =
        world.machine(endpoint ->
            new Settings(
                name,
                endpoint,
                Map.of(Member.ID, id),
                seed,
                Keyring.NONE,
                Timing.LAN,
                MembershipPolicy.OPEN,
                true,
                rules));
    machine.speed = 1 + random.nextDouble(-0.01, 0.01);
    pool.add(machine);
    checker.setOwner(machine);
    return machine;
  }

  private void join(Machine machine) {
    List<Endpoint> others =
        pool.stream()
            .filter(each -> each != machine && each.isRunning())
            .map(each -> each.endpoint)
            .toList();
    world.deliver(machine, new Input.Join(0, others, false));
  }

  private void injectFault() {
    Machine victim = pool.get(random.nextInt(pool.size()));
    switch (random.nextInt(13)) {
      case 0 -> {
        checker.note("kill " + victim.name());
        kill(victim);
      }
      case 1, 2 -> restart(victim);
      case 3 -> {
        checker.note("pause " + victim.name());
        world.pause(victim, random.nextLong(20 * World.SECOND));
      }
      case 4 -> {
        checker.note("partition");
        pool.forEach(each -> each.side = random.nextInt(2));
        checker.changedAt = world.now();
      }
      case 5 -> {
        checker.note("partition ends");
        pool.forEach(each -> each.side = 0);
        checker.changedAt = world.now();
      }
      case 6 -> {
        world.network.loss = random.nextDouble(0.2);
        checker.changedAt = world.now();
      }
      case 7 -> leave(victim);
      case 8 -> fire(victim);
      case 9 -> {
        Machine other = pool.get(random.nextInt(pool.size()));
        checker.note(victim.name() + " loses its connection to " + other.name());
        checker.probed(other);
        world.deliver(victim, new Input.ConnectionLost(other.name()));
      }
      case 10 -> rebuild(victim);
      case 11 ->
          world.deliver(victim, new Input.Retag(Map.of(Member.ID, id(victim), "x", "" + events++)));
      case 12 -> prune(victim);
      default -> throw new IllegalStateException("no such fault");
    }
  }

  private static String id(Machine machine) {
    return String.valueOf(machine.settings.tags().get(Member.ID));
  }

  private void restart(Machine machine) {
    if (!machine.isRunning() && isOwner(machine)) {
      checker.note("start " + machine.name());
      world.start(machine);
      join(machine);
    }
  }

  private boolean isOwner(Machine machine) {
    return pool.stream().filter(each -> each.name().equals(machine.name())).toList().getLast()
        == machine;
  }

  private void kill(Machine machine) {
    if (machine.isRunning()) {
      // The two sides of a partition may disagree on whether an old leave was before its last run.
      boolean certain = !machine.leaving && !machine.hasLeft;
      checker.stopped(machine, certain ? Member.Status.FAILED : null);
      world.kill(machine);
    }
  }

  private void leave(Machine machine) {
    if (machine.isRunning()) {
      checker.note("leave " + machine.name());
      machine.leaving = true;
      world.deliver(machine, new Input.Leave());
    }
  }

  private void fire(Machine machine) {
    world.deliver(machine, new Input.Fire("event-" + events++, new byte[0], false));
  }

  /** An operator removes a stopped member. */
  private void prune(Machine machine) {
    Machine operator = pool.get(random.nextInt(pool.size()));
    if (!machine.isRunning() && operator.isRunning() && isOwner(machine)) {
      checker.note(operator.name() + " removes " + machine.name());
      checker.removedByOperator(machine);
      world.deliver(operator, new Input.ForceLeave(machine.name(), true));
    }
  }

  /** The host fails, and another one takes its name at once. */
  private void rebuild(Machine machine) {
    if (machine.isRunning() && isConnected()) {
      checker.note("rebuild " + machine.name());
      machine.unplugged = true;
      kill(machine);
      Machine next = build(machine.name());
      world.start(next);
      join(next);
    }
  }

  private void endFaults() {
    checker.note("all faults end");
    world.network.loss = 0;
    pool.forEach(each -> each.side = 0);
    checker.changedAt = world.now();
    // If no member of either side has an address of the other side, only an operator can connect
    // them.
    List<Machine> groups = checker.groups();
    if (groups.size() > 1) {
      List<Endpoint> others = groups.stream().skip(1).map(each -> each.endpoint).toList();
      world.deliver(groups.getFirst(), new Input.Join(1, others, false));
    }
  }
}
