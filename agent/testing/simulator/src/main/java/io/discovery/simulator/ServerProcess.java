package io.discovery.simulator;

import io.discovery.backend.LeaderRetry;
import io.discovery.backend.sessions.SessionKeeper;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.StateSizeLimit;
import io.discovery.raft.RaftCore;
import io.discovery.raft.ReadConsistency;
import io.discovery.raft.Settings;
import io.discovery.raft.Status;
import io.discovery.raft.log.LogSizes;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.RestoredState;
import io.discovery.runtime.Scheduler;
import io.discovery.server.ConfirmedLeadership;
import io.discovery.server.LeaderProxy;
import io.discovery.server.LocalServer;
import io.discovery.server.SessionRenewals;
import io.discovery.server.consensus.Consensus;
import io.discovery.server.replica.ReplicatedCatalog;
import io.discovery.world.RandomSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** One process of a server: the agent's own classes on a simulated scheduler, disk and network. */
final class ServerProcess implements ProcessScheduler.Owner {
  /** So small that a run reaches the end of segments and the limit of the log. */
  private static final LogSizes SIZES = new LogSizes(8 << 10, 1 << 10, 256 << 10, 4 << 10);

  /** The time from a fatal failure to the end of the process, in which it answers, ns. */
  private static final long EXIT_NANOS = 1_000_000;

  /** The trace takes the place of the agent's log. The field keeps the logger and its level. */
  private static final Logger AGENT_LOG = Logger.getLogger("io.discovery");

  static {
    AGENT_LOG.setLevel(Level.OFF);
  }

  private final Server server;
  private final Scheduler scheduler;
  private final LogStore store;
  private final RaftCore core;
  private final CheckedCatalog checkedCatalog;
  private final ProcessChecker checker;
  final ServerCalls calls;
  private final LocalServer local;
  private final LeaderProxy leader;
  final ReplicatedCatalog catalog;
  final SessionKeeper sessions;
  final SessionRenewals renewals;
  private final List<byte[]> ownProposals;
  private @Nullable Consensus<Command.Result> log;

  /** Opens the log. The caller must call {@link #begin} next. */
  ServerProcess(Server server) throws IOException {
    this.server = server;
    scheduler = new ProcessScheduler(this, server.newClock());
    ServerIdentity ifNew = new ServerIdentity(server.id(), server.cluster.identity);
    store = LogStore.open(server.seams().disk(server.disk()), ifNew, SIZES);
    boolean torn = false;
    for (String notice : store.notices()) {
      server.log(() -> notice);
      torn |= notice.startsWith("torn tail");
    }
    RestoredState found = store.takeRestored();
    server.checker.started(found, server.initial(), torn);
    RestoredState restored = server.seams().restored(found, torn);
    ownProposals = new ArrayList<>(server.seams().proposedAtStart(restored));
    Settings settings =
        new Settings(
            store.identity().server(),
            server.initial(),
            server.random.between(0, Long.MAX_VALUE - 1),
            Cluster.TIMING,
            Cluster.LIMITS,
            server.features(),
            server.seams().rules());
    core = new RaftCore(settings, restored);
    checkedCatalog = new CheckedCatalog(server, this);
    checker = new ProcessChecker(server, this, core, checkedCatalog);
    calls = new ServerCalls(server, scheduler);
    String address = calls.address(server.id());
    local = new LocalServer(scheduler, server.id(), ifNew.cluster(), "dc1", address);
    leader = new LeaderProxy(scheduler, local, address, calls);
    catalog =
        new ReplicatedCatalog(
            scheduler, leader::address, leader, StateSizeLimit.NONE, checkedCatalog);
    sessions = new SessionKeeper(scheduler, catalog, new ConfirmedLeadership(catalog, address));
    renewals = new SessionRenewals(leader, catalog, sessions, new LeaderRetry(scheduler));
  }

  /** Restores the snapshot, makes the first step and starts the loops. */
  void begin() throws IOException {
    Consumer<String> fatal = why -> server.after(this, EXIT_NANOS, () -> checker.exit(why));
    Consensus<Command.Result> started =
        catalog.start(machine ->
            Consensus.start(
                scheduler,
                store,
                List.of(),
                core,
                checkedCatalog.around(machine),
                checker,
                checker,
                fatal));
    local.opened(started);
    log = started;
    if (server.cluster.kind.forwards()) {
      sessions.start();
    }
  }

  @Override
  public void after(long nanos, Runnable task) {
    server.after(this, nanos, task::run);
  }

  @Override
  public RandomSource random() {
    return server.random;
  }

  @Override
  public long wallMillis() {
    return server.wallMillis();
  }

  @Override
  public long writeNanos() {
    return server.writeNanos();
  }

  /** Called before each effect of the shell: the process may end or pause here. */
  void effect() {
    server.disk().countdown().countEffect();
    if (log != null) {
      server.mayPause(this);
    }
  }

  /** The process has become the leader. */
  void elected() {
    for (byte[] each : ownProposals) {
      server.after(
          this,
          0,
          () -> {
            var _ = log().propose(each);
          });
    }
    ownProposals.clear();
  }

  Consensus<Command.Result> log() {
    return Objects.requireNonNull(log);
  }

  Status status() {
    return checker.status();
  }

  Configuration configuration() {
    return status().configuration();
  }

  /** The state that readers get. */
  Snapshot published() {
    return catalog.published().snapshot();
  }

  /** Checks whether the published state is current. */
  void confirm(ReadConsistency guarantee, Consumer<Boolean> callback) {
    when(
        log().read(guarantee),
        (failure, _) -> callback.accept(failure != null && failure.isEmpty()));
  }

  /** Continues in another event, as the agent does on an event loop. A stage hides violations. */
  <T extends @Nullable Object> void when(
      CompletionStage<T> stage, BiConsumer<@Nullable T, @Nullable Throwable> next) {
    var _ =
        stage.whenComplete(
            (result, failure) -> server.after(this, 0, () -> next.accept(result, failure)));
  }
}
