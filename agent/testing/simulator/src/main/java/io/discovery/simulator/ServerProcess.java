package io.discovery.simulator;

import io.discovery.catalog.Snapshot;
import io.discovery.raft.Configuration;
import io.discovery.raft.Input;
import io.discovery.raft.MemberChange;
import io.discovery.raft.Message;
import io.discovery.raft.Output;
import io.discovery.raft.RaftCore;
import io.discovery.raft.ReadConsistency;
import io.discovery.raft.RestoredState;
import io.discovery.raft.Role;
import io.discovery.raft.Settings;
import io.discovery.raft.Status;
import io.discovery.raft.log.LogSizes;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.log.ServerIdentity;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One process of a server: core, log and catalog, which are called as the agent's threads call
 * them.
 */
final class ServerProcess {
  /** So small that a run reaches the end of segments and the limit of the log. */
  private static final LogSizes SIZES = new LogSizes(8 << 10, 1 << 10, 256 << 10, 4 << 10);

  /** The delay between two threads, ns. */
  private static final long MAX_HANDOVER_NANOS = 200_000;

  private final Server server;
  private final LocalClock clock;
  private final PublishedStates publishedStates;
  private final PendingRequests requests;
  private final LeaderRouting routing;
  private final SessionExpiry sessionExpiry;
  private final EffectExecutor executor;
  private final RaftCore core;
  private final List<byte[]> ownProposals;
  private final Deque<Input> inbox = new ArrayDeque<>();
  private Status status;
  private long lastIndex;
  private @Nullable Status lastStatus;
  private @Nullable StepEffects effects;
  private boolean working;
  private long leaseUntil = Output.NO_LEASE;
  private long wakeAt = Output.NEVER;
  private long alarmAt = Output.NEVER;

  /** Opens the log. The caller must call {@link #begin} next. */
  ServerProcess(Server server) throws IOException {
    this.server = server;
    clock = server.newClock();
    publishedStates = new PublishedStates(server, clock);
    requests = new PendingRequests(server);
    routing = new LeaderRouting(server, this, clock);
    sessionExpiry = new SessionExpiry(server, this, clock, routing);
    ServerIdentity ifNew = new ServerIdentity(server.id(), server.cluster().identity());
    LogStore store = LogStore.open(server.seams().disk(server.disk()), ifNew, SIZES);
    boolean torn = false;
    for (String notice : store.notices()) {
      server.log(() -> notice);
      torn |= notice.startsWith("torn tail");
    }
    executor = new EffectExecutor(server, this, store, publishedStates, requests, this::answered);
    RestoredState found = store.takeRestored();
    server.checker().started(found, server.initial(), torn);
    RestoredState restored = server.seams().restored(found, torn);
    ownProposals = new ArrayList<>(server.seams().proposedAtStart(restored));
    Settings settings =
        new Settings(
            store.identity().server(),
            server.initial(),
            server.random().between(0, Long.MAX_VALUE - 1),
            Cluster.TIMING,
            Cluster.LIMITS,
            server.features(),
            server.seams().rules());
    core = new RaftCore(settings, restored);
    status = new Status(0, Role.FOLLOWER, null, server.initial(), true);
  }

  /** Carries out the first step. */
  void begin() throws IOException {
    step(new Input.TimePassed());
  }

  Status status() {
    return status;
  }

  Snapshot state() {
    return executor.state();
  }

  void receive(Message message) throws IOException {
    step(new Input.Received(message));
  }

  /** A client or server sends a request to this process as leader, or an answer. */
  void called(int from, Call call) {
    switch (call) {
      case Call.Read read -> read(from, read);
      case Call.Write write -> write(from, write);
      case Call.Renew renew -> sessionExpiry.renew(from, renew);
      case Call.Shown _, Call.Applied _, Call.Renewed _, Call.Refused _, Call.Unknown _ ->
          routing.answered(call);
    }
  }

  /** A client sends a request that may be forwarded to the leader. */
  void clientRequest(int client, Call call) {
    routing.clientRequest(client, call);
  }

  /** Checks whether the leader of this moment is still the leader. */
  void confirm(ReadConsistency guarantee, Consumer<Boolean> callback) {
    if (requests.confirm(guarantee, callback)) {
      later();
    }
  }

  private void read(int client, Call.Read read) {
    if (requests.read(client, read)) {
      later();
    }
  }

  /**
   * Answers a read from the lease. In the agent, other threads than the core's do this, even while
   * that one is paused. Returns whether the read was answered.
   */
  boolean readAtOnce(int client, Call.Read read) {
    long now = clock.now();
    boolean may = read.guarantee() == ReadConsistency.LEASE && now < leaseUntil;
    if (may) {
      Snapshot seen = publishedStates.visible();
      server.checker().publishedRead(status, seen.index());
      requests.readAtOnce(client, read, seen);
    }
    return may;
  }

  /**
   * A new leader waits until it has applied the stamps of its predecessors, as in the agent. Runs
   * without forwarding have no lock delays, and test the core with proposals in every state.
   */
  private void write(int client, Call.Write write) {
    if (publishedStates.knowsAllStamps(status)) {
      propose(client, write, true);
    } else if (!server.cluster().kind().forwards() || !server.seams().awaitsEarlierStamps()) {
      propose(client, write, publishedStates.hasClock());
    } else if (status.leads()) {
      confirm(
          ReadConsistency.LEASE,
          led -> propose(client, write, led && publishedStates.knowsAllStamps(status)));
    } else {
      propose(client, write, false);
    }
  }

  private void propose(int client, Call.Write write, boolean mayStamp) {
    if (!mayStamp) {
      server
          .endpoint()
          .answer(client, new Call.Refused(write.number(), "not the leader yet", null));
    } else if (requests.write(client, write, publishedStates.stamp())) {
      later();
    }
  }

  void change(MemberChange change) throws IOException {
    step(requests.change(change));
  }

  void transfer(UUID to) throws IOException {
    step(new Input.Transfer(to));
  }

  /** Requests that arrive at the same time are combined into one step. */
  private void later() {
    server.after(
        this,
        server.random().between(0, MAX_HANDOVER_NANOS),
        () -> {
          for (Input each : requests.inputs()) {
            step(each);
          }
        });
  }

  /** The log has finished a task. */
  private void answered(Input input) {
    inbox.add(input);
    try {
      work();
    } catch (IOException e) {
      throw new IllegalStateException("only reading a snapshot can fail like this", e);
    }
  }

  private void step(Input input) throws IOException {
    inbox.add(input);
    work();
  }

  /**
   * Processes one input after the other, each with all its effects; the process may pause between
   * them.
   */
  private void work() throws IOException {
    if (working) {
      return;
    }
    working = true;
    try {
      while (finishEffects()) {
        Input next = inbox.poll();
        if (next == null) {
          return;
        }
        effects = effects(next);
      }
    } finally {
      working = false;
    }
  }

  /** Carries out the remaining effects of the current step. Returns whether they are finished. */
  private boolean finishEffects() throws IOException {
    StepEffects current = effects;
    while (current != null) {
      if (server.pausesHere()) {
        server.after(this, 0, this::work);
        return false;
      }
      if (!current.next()) {
        leaseUntil = current.leaseUntil();
        if (current.applied() > 0) {
          inbox.addFirst(new Input.Applied(current.applied()));
        }
        current = null;
        publishedChanged();
      }
      effects = current;
    }
    return true;
  }

  /** The state that readers get. */
  Snapshot published() {
    return publishedStates.visible();
  }

  /** Reports a new published state or another leader to routing and sessions. */
  private void publishedChanged() {
    Snapshot now = published();
    if (server.cluster().kind().forwards()
        && (now.index() != lastIndex || !status.equals(lastStatus))) {
      lastIndex = now.index();
      lastStatus = status;
      routing.published(now);
      sessionExpiry.publishedChanged();
    }
  }

  private StepEffects effects(Input input) {
    executor.before(input);
    boolean delayable =
        input instanceof Input.Persisted && clock.now() < wakeAt && core.delaysPersisted();
    Output output = core.step(clock.now(), input);
    if (delayable) {
      server.checker().delayable(status, output);
    }
    if (server.world().isTraced()) {
      server.log(() -> Trace.of(input) + " > " + Trace.of(output));
    }
    Status before = status;
    status = output.status();
    server.checker().stepped(this, input, before, output);
    executor.status(status);
    wakeAt(output.wakeAt());
    if (status.leads() && !before.leads() && !ownProposals.isEmpty()) {
      inbox.add(requests.own(ownProposals));
      ownProposals.clear();
    }
    StepEffects next = new StepEffects(output, executor);
    leaseUntil = server.seams().leaseWhileSending(next.applied() > 0, next.leaseUntil());
    return next;
  }

  /** An alarm that is too early sets the next one, so there is seldom more than one. */
  private void wakeAt(long time) {
    wakeAt = time;
    if (time < alarmAt) {
      alarmAt = time;
      server.after(this, clock.until(time), () -> alarm(time));
    }
  }

  private void alarm(long time) throws IOException {
    if (time != alarmAt) {
      return;
    }
    alarmAt = Output.NEVER;
    if (clock.now() >= wakeAt) {
      step(new Input.TimePassed());
    } else {
      wakeAt(wakeAt);
    }
  }

  /** The configuration in this process. */
  Configuration configuration() {
    return status.configuration();
  }

  /** The log cannot be written any more. */
  void lost() {
    requests.lost();
  }
}
