package io.discovery.simulator.agents;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.CommandOutcome;
import io.discovery.localstate.Input;
import io.discovery.localstate.LocalState;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.Output;
import io.discovery.localstate.Settings;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A machine with an agent, whose processes run one after the other. They contain the product's core
 * of the local state, which gets its inputs as in the agent.
 */
final class SimulatedAgent {
  private static final long MILLI = 1_000_000;
  private static final long MAX_WATCH_NANOS = 100 * MILLI;
  private static final long MAX_READ_NANOS = 300 * MILLI;
  private static final long MAX_RUN_NANOS = 1_000 * MILLI;
  private static final int ONE_IN_RUNS_HANGS = 10;

  /** Time after the start until the first full comparison with the catalog, ns. */
  private static final long FIRST_COMPARISON_NANOS = 5_000_000_000L;

  /** The shortest time between two full comparisons with the catalog, ns. */
  private static final long COMPARED_AGAIN_NANOS = 60_000 * MILLI;

  private final Node node;
  private final Topic topic;
  private final World world;
  private final RandomSource random;
  private final ServerConnection connection;
  private final AgentBugSeams seams;
  private final ExpectedDefinitions declared = new ExpectedDefinitions();
  private final RegistrationDisk store;
  private final SortedMap<String, ServiceDefinition> files = new TreeMap<>();
  private final Map<Long, Command> unanswered = new LinkedHashMap<>();
  private final ForeignRegistrations foreign = new ForeignRegistrations();
  private @Nullable LocalState state;
  private LocalView view = new LocalView(new TreeMap<>(), new TreeMap<>());
  private Snapshot seen = Snapshot.EMPTY;
  private boolean storeRead;
  private boolean checksPass;
  private int process;
  private long startedAt;
  private long alarmAt;
  private long watchedIndex;
  private long submitted;

  SimulatedAgent(String name, World world, ServerConnection connection, AgentBugSeams seams) {
    this.node = Node.ofAgent(name, name, "10.0.1.1");
    this.topic = new Topic.OfNode(name);
    this.world = world;
    this.connection = connection;
    this.seams = seams;
    store = new RegistrationDisk(world);
    random = world.random();
  }

  String name() {
    return node.name();
  }

  /** The number of processes so far. */
  int processes() {
    return process + 1;
  }

  /** The number of commands that the processes have submitted. */
  long submitted() {
    return submitted;
  }

  /** Starts a process. Files, stored registrations and catalog are read in random order. */
  void start() {
    store.processStarted(declared);
    Duration settle = random.nextBoolean() ? Duration.ZERO : Duration.ofSeconds(1);
    Settings settings = new Settings(node, Declaration.NONE, settle, random.between(0, 1 << 30));
    LocalState next = new LocalState(settings);
    state = next;
    alarmAt = Long.MAX_VALUE;
    watchedIndex = -1;
    startedAt = world.now();
    foreign.processStarted();
    seen = Snapshot.EMPTY;
    storeRead = false;
    List<Command> open = List.copyOf(unanswered.values());
    unanswered.clear();
    world.log(() -> name() + " starts");
    if (!seams.waitsForFiles()) {
      step(new Input.FilesInEffect(new TreeMap<>()), Set.of());
    }
    later(random.between(0, MAX_READ_NANOS), this::readFiles);
    later(random.between(0, MAX_READ_NANOS), this::readStore);
    later(random.between(0, MAX_READ_NANOS), this::watch);
    later(MAX_READ_NANOS, () -> seams.repeatedAtStart(open).forEach(each -> submit(-1, each)));
  }

  /** Kills the process; the next one starts after this time, ns. */
  void kill(long down) {
    if (state != null) {
      world.log(() -> name() + " killed");
      state = null;
      process++;
      store.killed();
      world.after(
          down,
          () -> {
            if (state == null) {
              start();
            }
          });
    }
  }

  /** Interrupts the connection to the servers for this time, ns. */
  void cut(long nanos) {
    world.log(() -> name() + " disconnected for " + nanos / MILLI + " ms");
    connection.cut(nanos);
  }

  /** From now on all checks pass. */
  void passChecks() {
    checksPass = true;
  }

  private void later(long nanos, Runnable what) {
    int mine = process;
    world.after(
        nanos,
        () -> {
          if (mine == process && state != null) {
            what.run();
          }
        });
  }

  private void readStore() {
    storeRead = true;
    Input.Restored read = store.read();
    step(read, declared.storeRead());
  }

  private void readFiles() {
    SortedMap<String, Declaration> byPath = new TreeMap<>();
    files.forEach(
        (id, each) -> byPath.put(id + ".json", new Declaration(List.of(each), List.of())));
    step(new Input.FilesInEffect(byPath), declared.filesRead(files));
  }

  /** Creates, changes or removes a definition file. */
  void file(String id, @Nullable ServiceDefinition definition) {
    if (definition == null) {
      files.remove(id);
    } else {
      files.put(id, definition);
    }
    later(random.between(0, MAX_READ_NANOS), this::readFiles);
  }

  /** A user registers a service through the API. */
  void register(ServiceDefinition definition) {
    if (state != null && storeRead) {
      String id = definition.service().id();
      boolean allowed = declared.register(definition);
      answered(allowed, step(new Input.Register(0, definition, true), Set.of(id)), id);
    }
  }

  /** A user deregisters a service through the API. */
  void deregister(String id) {
    if (state != null && storeRead) {
      boolean known = declared.deregister(id);
      answered(known, step(new Input.DeregisterService(0, id), Set.of(id)), id);
    }
  }

  private void answered(boolean allowed, Output output, String id) {
    Violation.unless(
        allowed == output.refusal().isEmpty(),
        () -> "%s on %s: %s".formatted(id, name(), output.refusal()));
  }

  /** A user reports the status of a check. */
  void report(String checkId, CheckStatus status) {
    if (state != null && storeRead) {
      step(new Input.Report(0, checkId, status, "reported"), Set.of());
    }
  }

  /** A user requests a reload. */
  void reload() {
    if (state != null && storeRead) {
      declared.reloaded();
      step(new Input.Reloaded(), Set.of());
      readFiles();
    }
  }

  /**
   * Passes an input to the core and carries out its output.
   *
   * @param ids the ids whose registrations the input may change
   */
  private Output step(Input input, Set<String> ids) {
    LocalState core = state;
    if (core == null) {
      throw new IllegalStateException("there is no process for " + input);
    }
    Output output = core.step(world.now(), input);
    view = output.view();
    store.write(seams.stored(output.store()), ids, seams.waitsForDisk());
    output.checkpoint().ifPresent(store::keep);
    output.start().forEach(this::run);
    output.submit().stream()
        .filter(each -> seams.submits(each.command()))
        .forEach(each -> submit(each.number(), each.command()));
    wakeAt(output.wakeAt());
    return output;
  }

  private void step(Input input) {
    var _ = step(input, Set.of());
  }

  private void run(Output.Run run) {
    if (!checksPass && random.oneIn(ONE_IN_RUNS_HANGS)) {
      return;
    }
    CheckStatus status =
        checksPass ? CheckStatus.PASSING : random.of(List.of(CheckStatus.values()));
    later(
        random.between(0, MAX_RUN_NANOS),
        () -> step(new Input.Finished(run.number(), status, "found " + status)));
  }

  /** An alarm that is too early sets the next one. */
  private void wakeAt(long at) {
    if (at < alarmAt) {
      alarmAt = at;
      later(
          Math.max(0, at - world.now()),
          () -> {
            if (alarmAt == at) {
              alarmAt = Long.MAX_VALUE;
              step(new Input.TimePassed());
            }
          });
    }
  }

  private void submit(long number, Command command) {
    checkCommand(command);
    foreign.submitted(command);
    submitted++;
    world.log(() -> name() + " submits " + command);
    unanswered.put(number, command);
    int mine = process;
    connection.submit(
        command,
        outcome -> {
          if (mine == process && state != null) {
            unanswered.remove(number);
            settled(number, command, outcome);
          }
        });
  }

  /** A command was applied for the first time. */
  void applied(Command command, Snapshot after) {
    foreign.applied(name(), command, after);
  }

  private void settled(long number, Command command, CommandOutcome outcome) {
    Snapshot assumedCatalog = seams.assumedCatalog(seen, command, outcome);
    if (assumedCatalog == null) {
      readCatalog();
      if (!(outcome instanceof CommandOutcome.Failed)) {
        foreign.commandObserved(
            outcome instanceof CommandOutcome.Done d ? d.index() : seen.index());
      }
      step(new Input.Settled(number, outcome));
    } else {
      catalogRead(assumedCatalog);
      step(new Input.Settled(number, new CommandOutcome.Done(assumedCatalog.index())));
    }
  }

  /** An agent may submit only what is declared at that moment. */
  private void checkCommand(Command command) {
    switch (command) {
      case Command.Register c -> {
        for (Service each : c.services()) {
          Violation.unless(
              each.equals(declared.service(each.id())),
              () -> "%s registers a service that is not declared: %s".formatted(name(), each));
          Violation.unless(
              isRegistered(each.id()) || checks(c).containsAll(declared.checksOf(each.id())),
              () -> "%s registers %s without its checks".formatted(name(), each.id()));
        }
      }
      case Command.DeregisterService c -> {
        Violation.unless(
            !c.node().equals(name()) || declared.isUndeclared(c.serviceId()),
            () -> "%s deregisters %s, which is declared".formatted(name(), c.serviceId()));
        // The service may be left from an earlier declaration of this machine.
        Violation.unless(
            MachineUser.SERVICES.contains(c.serviceId())
                || world.now() - startedAt >= COMPARED_AGAIN_NANOS
                || !foreign.contains(seen, name(), c.serviceId()),
            () ->
                "%s deregisters %s of another tool before the full comparison"
                    .formatted(name(), c.serviceId()));
      }
      case Command.DeregisterCheck c ->
          Violation.unless(
              !c.checkId().equals(Check.SERF_HEALTH),
              () -> name() + " removes the health that the leader reports");
      default -> {}
    }
  }

  /** Whether the service was in the catalog when the agent read it last. */
  private boolean isRegistered(String serviceId) {
    return seen.registry()
        .node(name())
        .filter(entry -> entry.services().containsKey(serviceId))
        .isPresent();
  }

  private static Set<String> checks(Command.Register command) {
    return command.checks().stream().map(Check::id).collect(Collectors.toSet());
  }

  private void readCatalog() {
    Snapshot now = connection.publishedState();
    if (now != null) {
      catalogRead(now);
    }
  }

  private void catalogRead(Snapshot now) {
    if (now.index() >= seen.index()) {
      seen = now;
    }
    foreign.read(world.now() - startedAt < FIRST_COMPARISON_NANOS ? seen.index() : 0);
    step(new Input.CatalogEntry(now.index(), now.registry().node(name())));
  }

  /** Reads the catalog whenever the node has changed, as the agent's watch does. */
  private void watch() {
    Snapshot now = connection.publishedState();
    if (now != null && now.indexOf(topic) > watchedIndex) {
      watchedIndex = now.indexOf(topic);
      later(random.between(0, MILLI), () -> catalogRead(now));
      seams.extraCommands(now, name()).forEach(each -> submit(-1, each));
    }
    if (now != null || seams.followsAgain()) {
      later(random.between(MILLI, MAX_WATCH_NANOS), this::watch);
    }
  }

  /**
   * The first difference between catalog, agent and declarations; empty if there is none.
   *
   * @param compared whether entries of other tools must be gone
   */
  String disagreement(Snapshot newest, boolean compared) {
    NodeEntry entry = newest.registry().node(name()).orElse(null);
    if (state == null || entry == null) {
      return name() + (state == null ? " is down" : " is not in the catalog");
    }
    String found =
        new Agreement(entry, view, compared ? _ -> false : foreign::contains)
            .firstDifference(node, declared.services());
    return found.isEmpty() ? "" : name() + ": " + found;
  }
}
