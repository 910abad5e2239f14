package io.discovery.simulator;

import io.discovery.history.History;
import io.discovery.history.Linearizability;
import io.discovery.history.Operation;
import io.discovery.history.Verdict;
import io.discovery.simulator.agents.Agents;
import io.discovery.simulator.agents.ServerConnection;
import io.discovery.simulator.locks.LockClient;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The run of one seed. Faults occur for a while. Then they end, and the cluster must serve all
 * clients and its members must reach the same state. At last all machines lose power, and the same
 * must hold again. Finally, the histories of the clients are checked.
 */
final class SimulationRun {
  private static final long SECOND = 1_000_000_000L;

  /**
   * The time within which the cluster must have recovered after the last fault, ns: a start, twice
   * the silence after it, some elections without a winner, a second until the log is tried again,
   * and a snapshot for a slow follower.
   */
  private static final long MAX_RECOVERY_NANOS = 20 * SECOND;

  private static final long POLL_NANOS = SECOND / 4;

  /** Clients have other addresses than servers, and so have lock clients and agents. */
  private static final int FIRST_CLIENT = 32;

  private static final int FIRST_LOCK_CLIENT = 48;
  private static final int FIRST_AGENT = 56;

  /**
   * The time within which agents and catalog must agree after the last fault, ns. It is longer than
   * an agent delays new output of a check, and shorter than its interval between two full
   * comparisons. So those cannot hide an omission.
   */
  private static final long MAX_AGREEMENT_NANOS = 40 * SECOND;

  /**
   * The longest time until an agent has compared everything with the catalog and has removed what
   * other tools wrote on its node, ns: twice a minute, and some seconds for the changes.
   */
  private static final long MAX_COMPARISON_NANOS = 130 * SECOND;

  /**
   * One in so many runs waits for the full comparison; in the others, the agents compare everything
   * after the final restart.
   */
  private static final int ONE_IN_RUNS_COMPARES = 4;

  /** The longest time between two saved states, ns. */
  private static final long MAX_UNTIL_SAVED_NANOS = 20 * SECOND;

  private final Kind kind;
  private final World world;
  private final Coverage coverage = new Coverage();
  private final History history = new History();
  final Cluster cluster;
  private final Operator operator;
  private final FaultSchedule faults;
  private final SingleDiskFaults diskFaults;
  private final List<Client> clients = new ArrayList<>();
  private final List<LockClient> lockClients = new ArrayList<>();
  private final @Nullable Agents agents;
  private long values;

  /** Carries out the run of a seed, in the world of that seed. */
  static Coverage run(long seed, World world, BugSeams seams, FaultMix mix) {
    return new SimulationRun(Kind.of(seed), world, seams, mix).run();
  }

  /** Creates a run in a world that it may share with another one. */
  SimulationRun(Kind kind, World world, BugSeams seams, FaultMix mix) {
    this.kind = kind;
    this.world = world;
    RandomSource random = world.random();
    int voters = random.of(mix.voters());
    cluster = new Cluster(kind, world, seams, coverage, voters);
    for (int i = 0; i < kind.clients; i++) {
      clients.add(new Client(FIRST_CLIENT + i, cluster, history, () -> ++values));
    }
    operator = new Operator(cluster, Math.max(voters, 2), mix.maxVoters());
    faults = new FaultSchedule(cluster, clients, mix);
    diskFaults = new SingleDiskFaults(cluster);
    for (int i = 0; i < kind.lockClients; i++) {
      var connection =
          new LockServerConnection(new AgentServerConnection(FIRST_LOCK_CLIENT + i, cluster));
      lockClients.add(new LockClient("locker-" + i, world, connection, cluster.locks));
    }
    agents = kind.agents > 0 ? agents(seams) : null;
  }

  private Agents agents(BugSeams seams) {
    List<ServerConnection> connections = new ArrayList<>();
    for (int i = 0; i < kind.agents; i++) {
      connections.add(new AgentServerConnection(FIRST_AGENT + i, cluster));
    }
    ServerConnection toolConnection = new AgentServerConnection(FIRST_AGENT + kind.agents, cluster);
    Agents all = new Agents(world, seams, connections, toolConnection);
    cluster.whenApplied(all::applied);
    return all;
  }

  /**
   * Carries out the run.
   *
   * @throws Violation if an invariant was violated
   */
  private Coverage run() {
    begin();
    if (kind == Kind.REGISTERS) {
      diskFaults.copyDisksUntil(kind.faultNanos());
    }
    world.runUntil(kind.faultNanos());
    endFaults();
    return finish();
  }

  /** Starts servers, clients and faults. */
  void begin() {
    coverage.add(Coverage.Counter.RUNS);
    cluster.servers.forEach(Server::start);
    clients.forEach(Client::scheduleNext);
    operator.scheduleNext();
    faults.scheduleNext();
    lockClients.forEach(LockClient::start);
    if (agents != null) {
      agents.start();
    }
    if (kind.forwards()) {
      RecoveryChecker recoveryChecker = new RecoveryChecker(cluster);
      cluster.whenTorn(recoveryChecker::check);
      save(recoveryChecker, world.random());
    }
  }

  void endFaults() {
    lockClients.forEach(LockClient::stop);
    faults.stop();
    operator.stop();
    if (agents != null) {
      agents.stopChanges();
    }
    world.log(() -> "faults ended");
  }

  /** Checks that the cluster recovers, and the histories of its clients. */
  Coverage finish() {
    awaitRecovery();
    if (kind == Kind.REGISTERS && diskFaults.causeOne()) {
      awaitRecovery();
    }
    awaitAgreement(MAX_AGREEMENT_NANOS, false);
    if (agents != null && world.random().oneIn(ONE_IN_RUNS_COMPARES)) {
      awaitAgreement(MAX_COMPARISON_NANOS, true);
    }
    world.log(() -> "final power loss of all machines");
    cluster.servers.forEach(each -> each.crash(true));
    if (agents != null) {
      agents.restart();
    }
    awaitRecovery();
    awaitAgreement(MAX_AGREEMENT_NANOS, true);
    checkHistories();
    coverage.add(Coverage.Counter.EVENTS, world.happened());
    coverage.add(Coverage.Counter.MILLIS, world.now() / 1_000_000);
    return coverage;
  }

  /** Saves the state now and then, and checks that the cluster could be recovered. */
  private void save(RecoveryChecker recoveryChecker, RandomSource random) {
    cluster.save();
    long next = random.between(0, MAX_UNTIL_SAVED_NANOS);
    world.after(next / 2, recoveryChecker::check);
    world.after(next, () -> save(recoveryChecker, random));
  }

  /** Waits until every client is served and all members have the same state. */
  private void awaitRecovery() {
    long begun = world.now();
    within(MAX_RECOVERY_NANOS, () -> missing(begun));
  }

  /**
   * Waits until the catalog has what the agents declare.
   *
   * @param compared whether entries of other tools on the agents' nodes must be gone, too
   */
  private void awaitAgreement(long nanos, boolean compared) {
    Agents all = agents;
    if (all != null) {
      within(nanos, () -> all.disagreement(cluster.checks.history().newest(), compared));
    }
  }

  private void within(long nanos, Supplier<String> missing) {
    long end = world.now() + nanos;
    String found = "";
    while (world.now() < end) {
      world.runUntil(world.now() + POLL_NANOS);
      found = missing.get();
      if (found.isEmpty()) {
        return;
      }
    }
    String what = found;
    Violation.unless(false, () -> "%d s after the last fault: %s".formatted(nanos / SECOND, what));
  }

  private String missing(long since) {
    for (Client each : clients) {
      if (each.lastAnswerAt() <= since) {
        return "no write of a client was acknowledged";
      }
    }
    if (!cluster.checks.history().newest().sessions().all().isEmpty()) {
      return "a session exists that no client renews";
    }
    return cluster.hasLostVoter() ? "a lost server is still a member" : cluster.disagreement();
  }

  private void checkHistories() {
    cluster.locks.checkExclusivity();
    coverage.add(Coverage.Counter.LOCKS_TAKEN, cluster.locks.acquired());
    coverage.add(Coverage.Counter.SESSIONS_EXPIRED, cluster.locks.expiries());
    if (agents != null) {
      coverage.add(Coverage.Counter.AGENT_STARTS, agents.processes());
      coverage.add(Coverage.Counter.AGENT_COMMANDS, agents.submitted());
      coverage.add(Coverage.Counter.FOREIGN_WRITES, agents.foreignWrites());
    }
    for (Map.Entry<String, List<Operation>> each : history.all().entrySet()) {
      coverage.add(Coverage.Counter.HISTORIES);
      switch (Linearizability.check(each.getValue())) {
        case Verdict.Linearizable _ -> {}
        case Verdict.NotLinearizable bad ->
            throw new Violation(each.getKey() + " is not linearizable: " + bad.why());
        case Verdict.Undecided u ->
            throw new Violation(
                "history of %s not decided within %d configurations; shorten the run"
                    .formatted(each.getKey(), u.configurations()));
      }
    }
  }
}
