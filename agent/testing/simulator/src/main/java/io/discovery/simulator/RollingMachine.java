package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.Weights;
import io.discovery.catalog.rolling.RestartBudget;
import io.discovery.catalog.rolling.Turn;
import io.discovery.rolling.core.CatalogTurns;
import io.discovery.rolling.core.Connections;
import io.discovery.rolling.core.InstanceHealth;
import io.discovery.rolling.core.LocalTurn;
import io.discovery.rolling.core.LocalTurn.Phase;
import io.discovery.rolling.core.Observations;
import io.discovery.rolling.core.Order;
import io.discovery.rolling.core.Turns;
import io.discovery.simulator.agents.ServerConnection;
import io.discovery.simulator.world.RandomSource;
import io.discovery.simulator.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A machine with the real {@link Turns}, and models of its services, its command and its agent's
 * shell. Restarts break services, commands are killed, and the agent and the machine crash.
 */
final class RollingMachine implements Observations {
  private static final long SECOND = 1_000_000_000L;
  private static final long STEP = SECOND / 5;
  static final long GRACE_MILLIS = 500;
  static final long TIMEOUT_MILLIS = 4000;
  private static final String REBOOT = "reboot";

  private final String name;
  private final List<String> services;
  private final int limit;
  private final World world;
  private final ServerConnection servers;
  private final Coverage coverage;
  private final RandomSource random;
  private final PuppetRuns puppet;

  /** The restarts that Puppet repeats until they have been run: services, and {@link #REBOOT}. */
  private final SortedSet<String> due = new TreeSet<>();

  /** When each service is up again. */
  private final Map<String, Long> upAt = new HashMap<>();

  /** The turns whose slots an operator has taken away. */
  private final Set<String> excused = new HashSet<>();

  /** Each step needs one, and there are few; see {@link #registration}. */
  private final Command.@Nullable Register[] registrations;

  private Turns turns;
  private @Nullable Order command;
  private long commandEndsAt;
  private long bootsAt;

  /** When a bad commit kills the service that Puppet manages. */
  private long diesAt = Long.MAX_VALUE;

  private boolean off;
  private boolean writing;
  private boolean faulty = true;
  private int orders;
  private @Nullable CatalogTurns view;
  private long viewedAt = -1;

  RollingMachine(
      String name,
      List<String> services,
      int limit,
      World world,
      ServerConnection servers,
      Coverage coverage,
      PuppetRuns.Repository repository) {
    this.name = name;
    this.services = services;
    this.limit = limit;
    this.world = world;
    this.servers = servers;
    this.coverage = coverage;
    random = world.random();
    puppet = new PuppetRuns(name, repository, random);
    registrations = new Command.Register[1 << (2 * services.size())];
    turns = new Turns(name, List.of(), false, 0);
    world.after(STEP, this::step);
  }

  String name() {
    return name;
  }

  Set<String> due() {
    return due;
  }

  PuppetRuns puppet() {
    return puppet;
  }

  void stopFaults() {
    faulty = false;
  }

  private void step() {
    world.after(random.between(STEP / 2, STEP), this::step);
    long now = world.now();
    if (off && now < bootsAt) {
      return;
    }
    if (off || (faulty && random.oneIn(150))) {
      turns = new Turns(name, turns.all(), off, now);
      off = false;
    }
    if (faulty) {
      misbehave(now);
    }
    Snapshot state = servers.publishedState();
    turns.observe(view(state));
    List<LocalTurn> before = turns.all();
    turns.advance(now, this);
    if (hasFailedSince(before)) {
      coverage.add(Coverage.Counter.TURNS_FAILED);
    }
    runCommand(now);
    if (!off && puppet.step(turns, now, isUp(PuppetRuns.SERVICE), faulty)) {
      start(PuppetRuns.SERVICE, now + random.between(0, SECOND));
    }
    if (state != null && !writing) {
      write(state);
    }
  }

  private boolean hasFailedSince(List<LocalTurn> before) {
    for (LocalTurn turn : turns.all()) {
      if (turn.phase() == Phase.FAILED && !before.contains(turn)) {
        return true;
      }
    }
    return false;
  }

  /** Most steps see the state of the one before. */
  private @Nullable CatalogTurns view(@Nullable Snapshot state) {
    if (state != null && state.index() != viewedAt) {
      viewedAt = state.index();
      view = CatalogTurns.of(state, name);
    }
    return state == null ? null : view;
  }

  private void misbehave(long now) {
    if (random.oneIn(60)) {
      due.add(random.oneIn(4) ? REBOOT : random.of(services));
    }
    if (random.oneIn(600)) {
      upAt.merge(random.of(services), now + random.between(0, 10 * SECOND), Math::max);
    }
    if (random.oneIn(400)) {
      command = null;
      puppet.kill();
    }
    if (random.oneIn(300)) {
      servers.cut(random.between(0, 8 * SECOND));
    }
    if (random.oneIn(1500)) {
      powerOff(now);
    }
  }

  private void powerOff(long now) {
    off = true;
    puppet.kill();
    command = null;
    bootsAt = now + random.between(SECOND, 8 * SECOND);
    services.forEach(each -> start(each, bootsAt + random.between(0, SECOND)));
  }

  private void start(String service, long at) {
    upAt.put(service, at);
    diesAt = service.equals(PuppetRuns.SERVICE) ? puppet.diesAt(at) : diesAt;
  }

  private boolean isUp(String service) {
    return world.now() >= upAt.getOrDefault(service, 0L)
        && !(service.equals(PuppetRuns.SERVICE) && world.now() >= diesAt);
  }

  @Override
  public Connections connections(String id, long from) {
    return puppet.applied().has(PuppetRuns.Fault.CLOSES_PORT)
        ? new Connections(true, List.of(), Map.of("peer", "is refused"), List.of())
        : new Connections(true, List.of("peer"), Map.of(), List.of());
  }

  @Override
  public InstanceHealth health(String service) {
    CheckStatus status = isUp(service) ? CheckStatus.PASSING : CheckStatus.CRITICAL;
    int checks = puppet.applied().has(PuppetRuns.Fault.LOSES_CHECKS) ? 0 : 1;
    return new InstanceHealth(
        world.now(),
        world.now(),
        status,
        status,
        "down",
        new InstanceHealth.Traits(checks, "", false));
  }

  private void runCommand(long now) {
    Order order = command;
    if (order == null) {
      if (!due.isEmpty() && random.oneIn(5)) {
        begin(random.of(List.copyOf(due)), now);
      }
      return;
    }
    turns.renew(order.id(), now);
    LocalTurn turn = turnOf(turns, order);
    switch (turn == null ? Phase.ABORTED : turn.phase()) {
      case WAITING, DRAINING -> {
        if (now >= commandEndsAt) {
          turns.postpone(order.id(), now);
        }
      }
      case READY -> restart(order, now);
      case RUNNING -> {
        if (now >= commandEndsAt) {
          turns.end(order.id(), !faulty || !random.oneIn(6), now);
        }
      }
      case CHECKING -> {}
      case PENDING, FAILED, DONE, ABORTED -> command = null;
    }
  }

  static @Nullable LocalTurn turnOf(Turns turns, Order order) {
    for (LocalTurn turn : turns.all()) {
      if (turn.order().id().equals(order.id())) {
        return turn;
      }
    }
    return null;
  }

  private void begin(String what, long now) {
    List<String> ids = what.equals(REBOOT) ? services : List.of(what);
    Order order =
        new Order(
            name + "-" + ++orders,
            ids,
            ids,
            what.equals(REBOOT),
            "",
            "",
            GRACE_MILLIS,
            TIMEOUT_MILLIS,
            0,
            PuppetRuns.PROOF,
            null);
    if (turns.begin(order, now).isEmpty()) {
      command = order;
      commandEndsAt = now + random.between(SECOND, 15 * SECOND);
    }
  }

  private void restart(Order order, long now) {
    turns.start(order.id(), now);
    due.remove(order.reboot() ? REBOOT : order.serviceIds().getFirst());
    if (order.reboot()) {
      coverage.add(Coverage.Counter.REBOOTS);
      powerOff(now);
      return;
    }
    commandEndsAt = now + random.between(0, SECOND);
    long outage = faulty && random.oneIn(4) ? random.between(5 * SECOND, 15 * SECOND) : SECOND;
    start(order.serviceIds().getFirst(), now + outage);
  }

  /** Registers the instances if the catalog differs, and else declares the turns. */
  private void write(Snapshot state) {
    Command.Register own = registration();
    NodeEntry known = state.registry().node(name).orElse(null);
    boolean same =
        known != null
            && has(known.services(), own.services(), Service::id)
            && has(known.checks(), own.checks(), Check::id);
    // The two are independent in the agent, so either may be first.
    Command next = known != null && (same || random.nextBoolean()) ? turns.declare() : own;
    if (next != null) {
      writing = true;
      servers.submit(next, _ -> writing = false);
    }
  }

  private static <T> boolean has(
      Map<String, Versioned<T>> stored, List<T> wanted, Function<T, String> id) {
    for (T each : wanted) {
      Versioned<T> found = stored.get(id.apply(each));
      if (found == null || !found.value().equals(each)) {
        return false;
      }
    }
    return true;
  }

  /** It depends on two bits for each service: whether it is drained, and whether it is up. */
  private Command.Register registration() {
    Set<String> drained = turns.drains().keySet();
    int bits = 0;
    for (String id : services) {
      bits = (bits << 2) | (drained.contains(id) ? 2 : 0) | (isUp(id) ? 1 : 0);
    }
    Command.Register known = registrations[bits];
    if (known == null) {
      known = newRegistration(drained);
      registrations[bits] = known;
    }
    return known;
  }

  private Command.Register newRegistration(Set<String> drained) {
    List<Service> instances = new ArrayList<>();
    List<Check> checks = new ArrayList<>();
    for (String id : services) {
      int weight = drained.contains(id) ? 0 : 1;
      SortedMap<String, String> meta = new TreeMap<>(Map.of(RestartBudget.KEY, "" + limit));
      instances.add(
          new Service(
              id,
              id,
              List.of(),
              "",
              80,
              new TreeMap<>(),
              meta,
              new Weights(weight, weight),
              false));
      CheckStatus status = isUp(id) ? CheckStatus.PASSING : CheckStatus.CRITICAL;
      checks.add(new Check(id, id, status, "", "", id, id, List.of(), "tcp", 0));
      checks.add(
          new Check(
              "weight:" + id, "", CheckStatus.PASSING, "", "", id, id, List.of(), Check.WEIGHT, 0));
    }
    return new Command.Register(
        new Node(name, "", "192.0.2.1", new TreeMap<>(), new TreeMap<>()),
        false,
        instances,
        checks);
  }

  /** A turn that has begun its restart must have its slots in the newest state. */
  void checkSlot(Snapshot newest) {
    List<Turn> stored = newest.rolling().of(name).turns();
    boolean removed = newest.registry().node(name).isEmpty();
    for (LocalTurn turn : turns.all()) {
      String id = turn.order().id();
      Turn.State state = stateOf(stored, id);
      if (state == Turn.State.RELEASED || removed) {
        excused.add(id);
      }
      boolean begun = turn.phase().holds() && turn.progress().begun();
      Violation.unless(
          !begun || excused.contains(id) || (state != null && state.holds()),
          () -> "turn %s is %s, but %s in the catalog".formatted(id, turn.phase(), state));
    }
  }

  private static Turn.@Nullable State stateOf(List<Turn> stored, String id) {
    for (Turn turn : stored) {
      if (turn.request().id().equals(id)) {
        return turn.state();
      }
    }
    return null;
  }
}
