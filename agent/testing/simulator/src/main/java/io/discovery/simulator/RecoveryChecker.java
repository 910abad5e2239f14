package io.discovery.simulator;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.raft.Input;
import io.discovery.raft.Output;
import io.discovery.raft.Proposal;
import io.discovery.raft.RaftCore;
import io.discovery.raft.Settings;
import io.discovery.raft.bootstrap.BootstrapPlan;
import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.raft.log.BootstrapFile;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.log.RecoveredLogWriter;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.raft.log.StoredSnapshot;
import io.discovery.raft.log.SurvivingLog;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.Member;
import io.discovery.raft.persistent.Persist;
import io.discovery.raft.recovery.ClusterRecovery;
import io.discovery.raft.recovery.SurvivingServer;
import io.discovery.server.replica.CatalogSnapshots;
import io.discovery.simulator.disk.SimulatedDisk;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Checks that the cluster could be recovered if all servers failed now and only some disks
 * survived. The recovery uses copies of those disks, and the cluster continues undisturbed. So one
 * run can have many recoveries, each at another time.
 */
final class RecoveryChecker {
  /** Steps until a single voter has become leader and has committed a command. */
  private static final int MAX_STEPS = 30;

  private final Cluster cluster;
  private final CommittedHistory history;
  private final RandomSource random;

  RecoveryChecker(Cluster cluster) {
    this.cluster = cluster;
    history = cluster.checks.history();
    random = cluster.world.random();
  }

  /** Recovers a cluster from copies of some disks and checks the result. */
  void check() {
    List<SurvivingLog> logs = new ArrayList<>();
    List<SurvivingServer> survivors = new ArrayList<>();
    for (Server each : survivingServers()) {
      try {
        SurvivingLog found = SurvivingLog.read(copy(each));
        logs.add(found);
        survivors.add(found.survivor("s" + each.slot));
      } catch (IOException e) {
        cluster.world.log(() -> "no usable data on s%d: %s".formatted(each.slot, e));
      }
    }
    if (survivors.isEmpty()) {
      return;
    }
    ClusterRecovery recovery = cluster.seams.recovery(survivors);
    cluster.world.log(() -> "recovery: " + recovery);
    cluster.coverage.add(Coverage.Counter.RECOVERIES);
    cluster.coverage.add(Coverage.Counter.LOSSLESS_RECOVERIES, recovery.lossless() ? 1 : 0);
    try {
      List<String> slots = survivors.stream().map(SurvivingServer::place).toList();
      SurvivingLog best = logs.get(slots.indexOf(recovery.best().place()));
      checkNothingLost(recovery, committed(best), logs);
      startRecovered(recovery, best, state(best));
    } catch (IOException e) {
      throw new Violation("the surviving data was read, but cannot be used: " + e, e);
    }
  }

  /** The servers whose disks survive: random ones, or with preference those in the worst state. */
  private List<Server> survivingServers() {
    List<Server> servers = random.shuffled(cluster.servers);
    if (random.nextBoolean()) {
      servers.sort(Comparator.comparingInt(RecoveryChecker::condition));
    }
    return servers.subList(0, 1 + random.below(servers.size()));
  }

  private static int condition(Server server) {
    return server.leads() ? 2 : server.isUp() && !server.checker.isTailCut() ? 1 : 0;
  }

  /**
   * A copy of the disk as it is after the process has ended, with the server's initial
   * configuration.
   */
  private SimulatedDisk copy(Server server) throws IOException {
    SimulatedDisk copy = server.disk().copy(random.fork());
    List<Member> first = new ArrayList<>();
    for (Member each : server.initial().members()) {
      first.add(new Member(each.id(), each.id() + ":8300", each.suffrage()));
    }
    UUID self = server.id();
    UUID identity = cluster.identity;
    BootstrapPlan plan = first.isEmpty() ? null : new BootstrapPlan(self, 1, identity, first);
    if (!copy.names().isEmpty()) {
      BootstrapFile.write(copy, new BootstrapState(self, identity, plan, Map.of()));
    }
    return copy;
  }

  /** The last committed entry in a log. */
  private long committed(SurvivingLog log) {
    StoredSnapshot snapshot = log.snapshot();
    long last = snapshot == null ? 0 : snapshot.index();
    for (Entry each : log.entries()) {
      if (history.term(each.index()) != each.term()) {
        break;
      }
      last = each.index();
    }
    return last;
  }

  private void checkNothingLost(ClusterRecovery recovery, long kept, List<SurvivingLog> logs) {
    for (SurvivingLog each : logs) {
      long there = committed(each);
      Violation.unless(
          kept >= there,
          () -> "a server has entry %d, but the recovered cluster only %d".formatted(there, kept));
    }
    long known = cluster.checks.writes().known();
    Violation.unless(
        !recovery.lossless() || kept >= known,
        () ->
            "the recovery was reported to be lossless, but %d was acknowledged and only %d is kept"
                .formatted(known, kept));
    for (Server each : cluster.servers) {
      long issued = each.checker.logModel.requested.last();
      Violation.unless(
          recovery.index() > issued,
          () ->
              "the recovered cluster continues at index %d, but %d was already used"
                  .formatted(recovery.index(), issued));
    }
  }

  private Snapshot state(SurvivingLog log) throws IOException {
    Snapshot state = CheckedCatalog.EMPTY;
    StoredSnapshot snapshot = log.snapshot();
    if (snapshot != null) {
      try (InputStream in = snapshot.open()) {
        state = CatalogSnapshots.read(in, CheckedCatalog.PARTS);
        history.check(state);
      }
    }
    for (Entry each : log.entries()) {
      state = after(state, each);
    }
    return state;
  }

  private static Snapshot after(Snapshot state, Entry entry) {
    return switch (entry.kind()) {
      case TERM_START -> Apply.skip(state, entry.index());
      case CONFIGURATION -> {
        int level = Configuration.decode(entry.payload()).featureLevel();
        yield Apply.configured(state, entry.index(), level);
      }
      case COMMAND -> {
        CommandCodec.Stamped c = CommandCodec.decode(entry.payload(), CheckedCatalog.PARTS);
        yield Apply.apply(state, entry.index(), c.clusterTime(), c.command()).next();
      }
    };
  }

  /** Starts the recovered cluster, which must have this state and accept commands. */
  private void startRecovered(ClusterRecovery recovery, SurvivingLog best, Snapshot left)
      throws IOException {
    ServerIdentity identity = new ServerIdentity(cluster.newId(), cluster.newId());
    Configuration alone = recovery.configuration(identity.server(), "");
    SimulatedDisk disk = new SimulatedDisk(random.fork());
    Snapshot state = Apply.configured(left, recovery.index(), left.featureLevel());
    RecoveredLogWriter.write(
        disk,
        identity,
        best.memory(),
        recovery.term(),
        recovery.index(),
        alone,
        CatalogSnapshots.writer(state)::writePart);
    var _ = disk.losePower();
    try (LogStore store = LogStore.open(disk, identity)) {
      StoredSnapshot found = store.snapshot();
      Violation.unless(
          found != null && found.index() == recovery.index() && found.configuration().equals(alone),
          () ->
              "the recovered cluster starts with %s instead of its state"
                  .formatted(found == null ? "nothing" : "the state of index " + found.index()));
      Settings settings = Settings.of(identity.server(), Configuration.NONE, 1, Cluster.TIMING, 99);
      long index = firstCommand(new RaftCore(settings, store.takeRestored()));
      Violation.unless(
          index > recovery.index(),
          () -> "the recovered cluster writes at index %d".formatted(index));
    }
  }

  /** The index of the first command that a single server commits; 0 if it commits none. */
  private static long firstCommand(RaftCore core) {
    Input next = new Input.TimePassed();
    boolean requested = false;
    for (long step = 0; step < MAX_STEPS; step++) {
      Output output = core.step(step * Cluster.TIMING.electionNanos(), next);
      for (Entry each : output.apply()) {
        if (each.kind() == Entry.Kind.COMMAND) {
          return each.index();
        }
      }
      Persist persist = output.persist();
      if (persist != null) {
        next = new Input.Persisted(persist.term(), persist.index());
      } else if (output.status().leads() && !requested) {
        requested = true;
        next = new Input.Propose(List.of(new Proposal(1, new byte[] {1})));
      } else {
        next = new Input.TimePassed();
      }
    }
    return 0;
  }
}
