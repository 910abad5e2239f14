package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.catalog.ExternalCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.external.ExternalService;
import io.discovery.catalog.external.ExternalState.Entry;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.external.core.ExternalScheduler;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.simulator.agents.ServerConnection;
import io.discovery.simulator.world.RandomSource;
import io.discovery.simulator.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * External services whose targets fail and recover, the machines that check them, and the real
 * {@link ExternalScheduler}, which starts anew in each term. Only the assigned machine may change a
 * result, and no healthy target is reported as failed. Once faults stop, every check has a runner
 * and shows its target.
 */
final class ExternalMachines {
  private static final long SECOND = 1_000_000_000L;

  /** For a machine to start, the scheduler to find it stable, and the checks to run. */
  static final long MAX_AGREEMENT_NANOS = 45 * SECOND;

  private static final List<String> SERVERS = List.of("s0", "s1", "s2");
  private static final List<String> AGENTS = List.of("a0", "a1");
  private static final int SERVICES = 12;

  /** This one cannot reach the targets whose failures need a confirmation. */
  private static final String BLIND = "s0";

  private final World world;
  private final Coverage coverage;
  private final RandomSource random;
  private final ServerConnection leader;
  private final Map<String, ExternalRunner> runners = new TreeMap<>();
  private final List<ExternalService> declared = new ArrayList<>();
  private final Map<String, List<CheckDefinition>> copies = new HashMap<>();

  /** The ports of the targets that are down; those with even ports never are. */
  private final Set<Integer> down = new HashSet<>();

  private ExternalScheduler scheduler = new ExternalScheduler();
  private long term;
  private int writing;
  private Snapshot newest = Snapshot.EMPTY;
  private boolean faulty = true;

  ExternalMachines(Cluster cluster, int firstSlot, Coverage coverage) {
    world = cluster.world();
    this.coverage = coverage;
    random = world.random();
    leader = new AgentServerConnection(firstSlot, cluster);
    IntStream.rangeClosed(1, SERVICES).forEach(this::declare);
    for (String name : Stream.concat(SERVERS.stream(), AGENTS.stream()).toList()) {
      AgentServerConnection servers =
          new AgentServerConnection(firstSlot + 1 + runners.size(), cluster);
      runners.put(
          name,
          new ExternalRunner(
              name,
              world,
              servers,
              name.equals("s2") ? Map.of() : copies,
              check -> find(name, check)));
    }
    cluster.whenApplied(this::applied);
    world.after(SECOND, this::lead);
  }

  private static boolean confirms(int port) {
    return port % 3 == 0;
  }

  /** Some run on the agents, and some only where a copy is, as programs do. */
  private void declare(int port) {
    String id = "t" + port;
    CheckDefinition check =
        new CheckDefinition(
            id,
            id,
            "",
            id,
            CheckStatus.CRITICAL,
            new CheckKind.Tcp("target", port),
            Duration.ofSeconds(2),
            Duration.ofSeconds(1));
    String json =
        "{'service': {'name': '%s', 'check': {'id': '%1$s', 'tcp': 'target:%d', 'interval': '2s'}}}"
            .formatted(id, port)
            .replace('\'', '"');
    boolean isLocal = port % 5 == 0;
    if (isLocal) {
      copies.put(id, List.of(check));
    }
    Check initial = new Check(id, id, CheckStatus.CRITICAL, "", "", id, id, List.of(), "tcp", 1);
    declared.add(
        new ExternalService(
            "n" + port / 2,
            "192.0.2.1",
            Service.of(id, id, port),
            List.of(initial),
            port > SERVICES - 2 ? AGENTS : List.of(),
            confirms(port),
            isLocal ? "" : json,
            id,
            "file"));
  }

  private CheckStatus find(String runner, CheckDefinition check) {
    int port = ((CheckKind.Tcp) check.kind()).port();
    return down.contains(port) || (runner.equals(BLIND) && confirms(port))
        ? CheckStatus.CRITICAL
        : CheckStatus.PASSING;
  }

  private void lead() {
    world.after(ExternalScheduler.INTERVAL.toNanos(), this::lead);
    if (faulty) {
      misbehave();
    }
    // A leader has the newest state; a server that a connection happens to use may not.
    Snapshot state = newest;
    if (leader.publishedState() == null || writing > 0) {
      return;
    }
    if (state.termStart() != term) {
      term = state.termStart();
      scheduler = new ExternalScheduler();
    }
    runners.values().stream()
        .filter(ExternalRunner::answers)
        .forEach(each -> scheduler.answered(world.now(), each.name(), each.digests()));
    List<Command> commands = new ArrayList<>(scheduler.step(world.now(), 0, state, SERVERS));
    for (String server : SERVERS) {
      if (state.registry().node(server).isEmpty()) {
        commands.add(
            new Command.Register(
                Node.ofAgent(server, "", "192.0.2.2"), false, List.of(), List.of()));
      }
      Optional.of(state.external().difference(server, declared, _ -> false))
          .filter(it -> !it.isEmpty())
          .ifPresent(commands::add);
    }
    writing = commands.size();
    commands.forEach(each -> leader.submit(each, _ -> writing--));
  }

  private void misbehave() {
    ExternalRunner victim = random.of(List.copyOf(runners.values()));
    if (random.oneIn(12)) {
      victim.crash(random.between(0, 15 * SECOND));
    } else if (random.oneIn(12)) {
      victim.cut(random.between(0, 15 * SECOND));
    }
    int port = 1 + 2 * random.below(SERVICES / 2);
    if (!down.remove(port)) {
      down.add(port);
    }
  }

  /** One server stays away for good. */
  void stopFaults() {
    faulty = false;
    Objects.requireNonNull(runners.get("s2")).crash(random.nextBoolean() ? Long.MAX_VALUE / 2 : 0);
  }

  private static Optional<Check> check(Snapshot state, ExternalService of) {
    return state
        .registry()
        .node(of.node())
        .map(node -> node.checks().get(of.checks().getFirst().id()))
        .map(Versioned::value);
  }

  private static int port(ExternalService of) {
    return Objects.requireNonNull(of.service()).port();
  }

  private void applied(Command command, Snapshot after) {
    if (command instanceof ExternalCommands.Assign) {
      coverage.add(Coverage.Counter.CHECKS_MOVED);
    }
    if (command instanceof ExternalCommands.Report report) {
      declared.stream()
          .filter(each -> !check(after, each).equals(check(newest, each)))
          .forEach(each -> checkResult(report, each, check(after, each).orElseThrow()));
    }
    newest = after;
  }

  private void checkResult(ExternalCommands.Report report, ExternalService of, Check result) {
    coverage.add(Coverage.Counter.EXTERNAL_RESULTS);
    Entry entry = Objects.requireNonNull(newest.external().entries().get(of.key()));
    Violation.unless(
        List.of(entry.runner(), entry.confirmer()).contains(report.runner())
            && report.version() == newest.external().runner(report.runner()).version(),
        () -> "%s has a delayed or second result from %s".formatted(of, report.runner()));
    boolean mayFail =
        port(of) % 2 == 1
            || (report.runner().equals(BLIND) && confirms(port(of)) && entry.confirmer().isEmpty());
    Violation.unless(
        mayFail
            || result.status() != CheckStatus.CRITICAL
            || check(newest, of).orElseThrow().status() == CheckStatus.CRITICAL,
        () -> "false alarm for %s from %s".formatted(of, report.runner()));
  }

  /** What is not as it must be once faults have stopped; empty if all is. */
  String disagreement() {
    int expected = 0;
    for (ExternalService each : declared) {
      Entry entry = newest.external().entries().get(each.key());
      ExternalRunner runner = entry == null ? null : runners.get(entry.runner());
      if (entry == null || runner == null || !runner.answers()) {
        return each + " has no living runner";
      }
      CheckStatus truth = down.contains(port(each)) ? CheckStatus.CRITICAL : CheckStatus.PASSING;
      if (check(newest, each)
          .filter(it -> it.status() == truth && !it.output().isEmpty())
          .isEmpty()) {
        return "%s is %s, but the catalog has %s".formatted(each, truth, check(newest, each));
      }
      expected += 1 + entry.suspected().size();
    }
    int running = runners.values().stream().mapToInt(ExternalRunner::count).sum();
    return running == expected ? "" : "%d checks run instead of %d".formatted(running, expected);
  }
}
