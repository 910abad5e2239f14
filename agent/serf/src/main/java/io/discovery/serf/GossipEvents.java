package io.discovery.serf;

import io.discovery.gossip.GossipCore;
import io.discovery.gossip.GossipSnapshot;
import io.discovery.gossip.Member;
import io.discovery.gossip.Output;
import io.discovery.gossip.wire.MalformedMessage;
import io.discovery.runtime.Threads;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Distributes the events of the core: to readers of the member list, waiting clients, files and the
 * log. The gossip thread reports events; any thread may read.
 */
final class GossipEvents implements GossipThread.Events {
  private static final System.Logger LOG = System.getLogger("io.discovery.gossip");

  /**
   * Interval in which the snapshot is written without a change of members, because the clocks
   * advance, ns.
   */
  private static final long SNAPSHOT_NANOS = 300_000_000_000L;

  /** Limit of user events whose filters are not evaluated yet. */
  private static final int MAX_EVENTS = 1_000;

  private final GossipSettings settings;
  private final Gossip.Listener listener;
  private final BackgroundWriter writer;
  private volatile Consumer<List<Member>> onChange = _ -> {};
  private final MemberList members = new MemberList();
  private final KnownAddresses known = new KnownAddresses(System::currentTimeMillis);
  private final UserEvents userEvents = new UserEvents();

  /**
   * Evaluates the filters of events. These are regular expressions of any sender and may take long,
   * so they must not run on the gossip thread. Events that do not fit into the queue are dropped,
   * which the protocol allows.
   */
  private final Executor filtering = Threads.droppingPool("events", MAX_EVENTS);

  private final AtomicLong ids = new AtomicLong();
  private final Map<Long, CompletableFuture<Output.Event.JoinEnded>> joins =
      new ConcurrentHashMap<>();
  private final Map<Long, CompletableFuture<Output.Event.PathsProbed>> probes =
      new ConcurrentHashMap<>();
  private final Map<Long, KeyAnswers> keyQueries = new ConcurrentHashMap<>();
  private final CompletableFuture<@Nullable Void> left = new CompletableFuture<>();
  private volatile GossipSnapshot snapshot = GossipSnapshot.NOTHING;
  private volatile boolean permanently;
  private volatile ClusterMove move;
  private long snapshotAt = System.nanoTime();

  /** Whether a user event is newer than the snapshot; after a crash it would be reported again. */
  private boolean eventUnsaved;

  GossipEvents(GossipSettings settings, Gossip.Listener listener, BackgroundWriter writer) {
    this.settings = settings;
    this.listener = listener;
    this.writer = writer;
    move = new ClusterMove(settings, StoredMembers.NOTHING, System::currentTimeMillis);
  }

  List<Member> members() {
    return members.members();
  }

  KnownAddresses known() {
    return known;
  }

  UserEvents userEvents() {
    return userEvents;
  }

  /** Completes when this member has left. */
  CompletableFuture<@Nullable Void> left() {
    return left;
  }

  /**
   * This member is about to leave. If it is configured to rejoin after a leave, it never leaves for
   * good. Nor does the only server, which would take its clients for failed after its next start.
   */
  void leaving(boolean wanted) {
    List<String> servers = members().stream().filter(Tags::isServer).map(Member::name).toList();
    permanently =
        wanted && !settings.joins().afterLeave() && !servers.equals(List.of(settings.node()));
  }

  /** Whether no other member is alive. */
  boolean isAlone() {
    return alive().stream().allMatch(settings.node()::equals);
  }

  /** Sets who gets the members after each change, besides the listener. */
  void onChange(Consumer<List<Member>> receiver) {
    onChange = receiver;
  }

  private List<String> alive() {
    return members().stream()
        .filter(each -> each.status() == Member.Status.ALIVE)
        .map(Member::name)
        .toList();
  }

  /** Returns the identifier of the next request. */
  long nextId() {
    return ids.incrementAndGet();
  }

  /** Completes with the result of the join with that identifier. */
  CompletableFuture<Output.Event.JoinEnded> joined(long id) {
    return joins.computeIfAbsent(id, _ -> new CompletableFuture<>());
  }

  /** Completes with the result of the probe with that identifier. */
  CompletableFuture<Output.Event.PathsProbed> probed(long id) {
    return probes.computeIfAbsent(id, _ -> new CompletableFuture<>());
  }

  /** Completes with the answers to the key request with that identifier. */
  CompletableFuture<KeyReport> answered(long id) {
    return keyQueries.computeIfAbsent(id, _ -> new KeyAnswers(alive())).report();
  }

  /** Forgets the request with that identifier, because it was not sent or has failed. */
  void forget(long id) {
    joins.remove(id);
    probes.remove(id);
    keyQueries.remove(id);
  }

  /** Completes when the filters of all events so far are evaluated, or after one second. */
  CompletionStage<@Nullable Void> filtered() {
    CompletableFuture<@Nullable Void> filtered = new CompletableFuture<>();
    filtering.execute(() -> filtered.complete(null));
    // This task is dropped as well if the queue is full.
    return filtered.completeOnTimeout(null, 1, TimeUnit.SECONDS);
  }

  @Override
  public void onEvent(Output.Event event) {
    switch (event) {
      case Output.Event.Changed changed -> members.apply(changed);
      case Output.Event.Fired fired -> fired(fired);
      case Output.Event.Queried queried ->
          // This agent answers no queries. The core has already sent the acknowledgement.
          LOG.log(
              System.Logger.Level.DEBUG,
              () -> "query received name=" + queried.name() + " from=" + queried.from());

      case Output.Event.KeysAnswered answer -> {
        KeyAnswers question = keyQueries.get(answer.id());
        if (question != null) {
          question.add(answer.from(), answer.answer());
        }
      }
      case Output.Event.QueryEnded ended -> {
        KeyAnswers question = keyQueries.remove(ended.id());
        if (question != null) {
          question.end();
        }
      }
      case Output.Event.JoinEnded ended -> end(joins.remove(ended.id()), ended);
      case Output.Event.PathsProbed probed -> end(probes.remove(probed.id()), probed);
      case Output.Event.Rekeyed rekeyed -> {
        LOG.log(System.Logger.Level.INFO, "keys changed number=" + rekeyed.keyring().keys().size());
        if (settings.encryption().kept()) {
          writer.write(rekeyed.keyring());
        }
      }
      case Output.Event.Left _ -> left.complete(null);
      case Output.Event.Outvoted outvoted ->
          // The agent continues to serve its clients, although Serf's rule would stop it.
          LOG.log(
              System.Logger.Level.ERROR,
              "the agent at "
                  + outvoted.other()
                  + " has the same node name as this agent, and most members say that the name"
                  + " belongs to the other agent; set another node_name on one of the two");
      case Output.Event.Noticed noticed ->
          LOG.log(
              noticed.warning() ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
              noticed.text());
    }
  }

  private static <T> void end(@Nullable CompletableFuture<T> request, T result) {
    if (request != null) {
      request.complete(result);
    }
  }

  private void fired(Output.Event.Fired fired) {
    if (!UserEvent.isInternal(fired.name())) {
      eventUnsaved = true;
      filtering.execute(() -> filter(fired));
    }
  }

  private void filter(Output.Event.Fired fired) {
    try {
      UserEvent event = UserEvent.decode(fired.name(), fired.time(), fired.payload());
      if (listener.appliesTo(event)) {
        LOG.log(
            System.Logger.Level.DEBUG, () -> "event name=" + event.name() + " id=" + event.id());
        userEvents.add(event);
      }
    } catch (MalformedMessage e) {
      LOG.log(System.Logger.Level.DEBUG, () -> "event dropped: " + e.getMessage());
    }
  }

  @Override
  public void iterationEnded(GossipCore core) {
    boolean changed = members.publish();
    if (changed) {
      move.changed(members.members());
      if (known.setMembers(members.members())) {
        writer.write(known.snapshot());
      }
      listener.changed(members.members());
      onChange.accept(members.members());
    }
    long now = System.nanoTime();
    if (left.isDone()) {
      writer.write(move.toStore(core.snapshot(), permanently));
    } else if (changed || eventUnsaved || now - snapshotAt > SNAPSHOT_NANOS) {
      eventUnsaved = false;
      snapshotAt = now;
      snapshot = core.snapshot();
      writer.write(move.toStore(snapshot, /* left= */ false));
    }
  }

  @Override
  public void restarted() {
    members.clear();
  }

  /** Returns the snapshot from which the core continues after a restart of the core. */
  GossipSnapshot snapshot() {
    return snapshot;
  }

  /** Continues from the last run. */
  void restore(ClusterMove restored) {
    move = restored;
    snapshot = restored.start();
  }
}
