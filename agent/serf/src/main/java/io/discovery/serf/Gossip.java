package io.discovery.serf;

import io.discovery.gossip.GossipCore;
import io.discovery.gossip.GossipSnapshot;
import io.discovery.gossip.Input;
import io.discovery.gossip.Member;
import io.discovery.gossip.Output;
import io.discovery.gossip.Settings;
import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.KeyRequest;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Coordinate;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.swim.SwimRules;
import io.discovery.os.Failures;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.StorageFull;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * This agent's membership in its datacenter. Public methods are thread-safe and return at once
 * unless they are documented otherwise. Stages fail with a {@link GossipFailure}.
 */
public final class Gossip implements MetricValues.Source, AutoCloseable {

  private static final String OFF =
      "this agent takes no part in gossip; either ports.serf_lan is -1 (off), or the agent's log"
          + " gives the reason";

  /** Longer than the core takes for {@link #probePaths}. */
  private static final long PROBE_SECONDS = 4;

  private final GossipSettings settings;
  private final GossipAccess access;
  private final GossipEncryption encryption;
  private final GossipStore store;
  private final BackgroundWriter writer;
  private final GossipEvents events;
  private final JoinAddresses addresses;
  private final JoinRetry joinRetry;
  private volatile @Nullable GossipThread thread;

  /** Whether this member has the tag of {@link Tags#starting}. Written under this object's lock. */
  private volatile boolean starting;

  /** Receives events. It is called on the gossip thread and must return at once. */
  public interface Listener {
    /** The member list changed. */
    void changed(List<Member> members);

    /** Whether the filters of an event match this agent. */
    boolean appliesTo(UserEvent event);

    /** The agent has to stop; the text gives the reason and the remedy. */
    void fatal(String why);
  }

  /** Creates it; {@link #start} joins the pool. */
  public Gossip(GossipSettings settings, GossipAccess access, Listener listener) {
    this.access = access;
    this.settings = settings;
    store = new GossipStore(settings.data());
    writer = new BackgroundWriter(Scheduler.SYSTEM, store);
    events = new GossipEvents(settings, listener, writer);
    addresses = new JoinAddresses(Scheduler.SYSTEM, settings, access, events, this::post);
    encryption = new GossipEncryption(settings, store, writer, events);
    joinRetry = new JoinRetry(Scheduler.SYSTEM, settings.joins(), addresses, listener::fatal);
    events.onChange(all -> joinRetry.changed(all, settings.node()));
  }

  /**
   * Opens the port and starts to join other members. Blocks for a moment.
   *
   * @throws IOException if the port is in use, or the stored keys cannot be used
   */
  public void start() throws IOException {
    Codec codec = encryption.open(access.keys());
    ClusterMove move = new ClusterMove(settings, store.members(), System::currentTimeMillis);
    if (move.catchesUp(store.membersStoredAt())) {
      addresses.catchUp();
    }
    events.restore(move);
    GossipSnapshot before = events.snapshot();
    known().restore(store.addresses(), settings.reconnectTimeout());
    // Older versions have stored only the snapshot.
    before.others().forEach(each -> known().invite(each.address()));
    GossipThread started =
        new GossipThread(
            settings.listen(),
            keys -> new GossipCore(member(keys), events.snapshot()),
            codec,
            new SenderPolicy(settings, access.enforcement(), known(), addresses::resolveAgain),
            move,
            events);
    started.start();
    thread = started;
    encryption.started(started);
    joinRetry.start(before.others().stream().map(Endpoint::toString).toList());
  }

  /** Tells the leader not to trust the node's statuses yet. Call before {@link #start}. */
  public synchronized void statusesOutdated() {
    starting = true;
  }

  /** Takes that back. Call after {@link #start}. */
  public synchronized void statusesWritten() {
    if (starting) {
      starting = false;
      var _ = offer(new Input.Retag(encryption.tags()));
    }
  }

  private Settings member(Keyring keyring) {
    return new Settings(
        settings.node(),
        settings.advertised(),
        starting ? Tags.starting(encryption.tags()) : encryption.tags(),
        new SecureRandom().nextLong(),
        keyring,
        settings.timing(),
        new DatacenterPolicy(settings, access.networks()),
        true,
        SwimRules.OF_SWIM);
  }

  /** Returns the addresses whose gossip is accepted. */
  public KnownAddresses known() {
    return events.known();
  }

  /** Returns the source of the keys. */
  public GossipEncryption encryption() {
    return encryption;
  }

  /** Returns all members by name, this one included; the list is empty before the start. */
  public List<Member> members() {
    return events.members();
  }

  @Override
  public void collect(MetricValues metrics) {
    Map<Member.Status, Integer> byStatus = new EnumMap<>(Member.Status.class);
    members().forEach(each -> byStatus.merge(each.status(), 1, Integer::sum));
    for (Member.Status each : EnumSet.complementOf(EnumSet.of(Member.Status.NONE))) {
      String status = each.name().toLowerCase(Locale.ROOT);
      metrics.add(Metric.GOSSIP_MEMBERS, byStatus.getOrDefault(each, 0), status);
    }
    GossipThread running = thread;
    if (running != null) {
      running.collectMetrics(metrics);
    }
  }

  /** Returns the addresses with which gossip has lately failed as it does with different keys. */
  public List<String> unreadableSenders() {
    GossipThread running = thread;
    return running == null ? List.of() : running.unreadableSenders();
  }

  /** Whether it is started. */
  public boolean isOn() {
    return thread != null;
  }

  /** Returns the events that matched this agent. */
  public UserEvents events() {
    return events.userEvents();
  }

  /**
   * Joins the member at an address, {@code host} or {@code host:port}. Completes with the number of
   * members that answered; this agent itself counts.
   */
  public CompletionStage<Integer> join(String address) {
    return thread == null ? failed(OFF) : addresses.join(address);
  }

  private void post(Input input) throws GossipFailure {
    if (!offer(input)) {
      throw isOn() ? GossipFailure.ofBusy() : new GossipFailure(OFF);
    }
  }

  /** Passes an input to the core; returns false if it is not started or too busy. */
  private boolean offer(Input input) {
    GossipThread running = thread;
    return running != null && running.post(input);
  }

  private static <T> CompletionStage<T> failed(String why) {
    return CompletableFuture.failedStage(new GossipFailure(why));
  }

  /**
   * Changes the status of a failed member to left.
   *
   * @param prune whether to remove it from the list as well
   */
  public CompletionStage<@Nullable Void> forceLeave(String node, boolean prune) {
    if (members().stream().noneMatch(each -> each.name().equals(node))) {
      return failed("agent: No node found with name '" + node + "'");
    }
    return done(new Input.ForceLeave(node, prune));
  }

  /**
   * Returns the network coordinates of this member and of those that have answered it lately, by
   * name.
   */
  public CompletionStage<SortedMap<String, Coordinate>> coordinates() {
    return onCore(core -> {
      SortedMap<String, Coordinate> found = new TreeMap<>();
      for (Member each : members()) {
        Coordinate one = core.coordinate(each.name());
        if (one != null) {
          found.put(each.name(), one);
        }
      }
      found.put(settings.node(), core.coordinate());
      return found;
    });
  }

  /** Tests whether UDP and TCP reach a member. Takes up to two seconds, and changes no status. */
  public CompletionStage<Output.Event.PathsProbed> probePaths(String node) {
    long id = events.nextId();
    CompletableFuture<Output.Event.PathsProbed> result = events.probed(id);
    return done(new Input.ProbePaths(id, node))
        // A core that is restarted or stopped meanwhile reports no result.
        .thenCompose(_ -> result.orTimeout(PROBE_SECONDS, TimeUnit.SECONDS))
        .whenComplete((_, _) -> events.forget(id));
  }

  /**
   * Completes with the id of the user who has opened a connection to this machine, if the member at
   * the client's address says that it is neither root nor that member's own user. Never fails.
   */
  public CompletionStage<OptionalLong> stranger(
      InetSocketAddress client, InetSocketAddress server) {
    GossipThread running = thread;
    Endpoint member =
        ConnectionOwners.memberAt(client.getAddress(), settings.advertised().port(), members());
    return running == null || member == null
        ? CompletableFuture.completedStage(OptionalLong.empty())
        : running.askOwner(member, ConnectionOwners.question(client, server));
  }

  /** The coordinate of this member. */
  public CompletionStage<Coordinate> coordinate() {
    return onCore(core -> core.coordinate());
  }

  private <T> CompletionStage<T> onCore(Function<GossipCore, T> question) {
    GossipThread running = thread;
    return running == null ? failed(OFF) : running.ask(question);
  }

  /** Sends an event to all members. Completes when this one has processed it as well. */
  public CompletionStage<@Nullable Void> fire(UserEvent event) {
    return done(new Input.Fire(event.wireName(), event.encode(), false))
        // The core runs this after it has processed the event.
        .thenCompose(_ -> onCore(_ -> true).exceptionally(_ -> false))
        .thenCompose(_ -> events.filtered());
  }

  private CompletionStage<@Nullable Void> done(Input input) {
    try {
      post(input);
      return CompletableFuture.completedStage(null);
    } catch (GossipFailure e) {
      return CompletableFuture.failedStage(e);
    }
  }

  /**
   * Reads the stored keys again, because another program may have replaced them, and uses them.
   * Completes with the problems, if there are any.
   */
  public CompletionStage<List<String>> readKeys() {
    GossipThread running = thread;
    return running == null || !settings.encryption().kept() || encryption.isManaged()
        ? CompletableFuture.completedStage(List.of())
        : writer.read().handle((kept, failure) -> take(running, kept, failure));
  }

  private static List<String> take(
      GossipThread running, @Nullable Keyring kept, @Nullable Throwable failure) {
    if (failure != null) {
      return List.of(Failures.reason(failure) + "; the previous keys stay in use");
    }
    if (kept != null) {
      running.use(kept);
    }
    return List.of();
  }

  /**
   * Sends a key request to all members. Fails with {@link StorageFull} if this member has applied
   * it but cannot store it.
   *
   * @param relayFactor number of other members that forward each answer as well
   */
  public CompletionStage<KeyReport> keys(KeyRequest request, int relayFactor) {
    CompletionStage<KeyReport> report = ask(request, relayFactor);
    return request instanceof KeyRequest.List
        ? report
        : report.thenCombine(report.thenCompose(_ -> writer.stored()), (result, _) -> result);
  }

  private CompletionStage<KeyReport> ask(KeyRequest request, int relayFactor) {
    long id = events.nextId();
    CompletableFuture<KeyReport> report = events.answered(id);
    try {
      post(new Input.AskKeys(id, request, relayFactor));
    } catch (GossipFailure e) {
      events.forget(id);
      report.completeExceptionally(e);
    }
    return report;
  }

  /**
   * Makes a key the primary one on all members. It fails if a member does not have the key, because
   * that member could no longer read messages.
   *
   * @param force whether to skip that check
   */
  public CompletionStage<KeyReport> useKey(Key key, int relayFactor, boolean force) {
    KeyRequest use = new KeyRequest.Use(key);
    if (force) {
      return keys(use, relayFactor);
    }
    return keys(new KeyRequest.List(), relayFactor)
        .thenCompose(report -> {
          List<String> without = new ArrayList<>(report.unresponsive());
          report
              .held()
              .forEach((name, held) -> {
                if (!held.contains(key.base64())) {
                  without.add(name);
                }
              });
          return without.isEmpty()
              ? keys(use, relayFactor)
              : failed(
                  "the primary gossip key was not changed, because these members do not have"
                      + " this key, or did not answer: "
                      + String.join(", ", without)
                      + "; install the key on them first, or use -force, which disconnects"
                      + " members that lack it");
        });
  }

  /**
   * A connection to the agent with that id was closed the way it is when its process is killed. The
   * agent is probed at once.
   */
  public void connectionLost(UUID id) {
    for (Member each : members()) {
      if (each.status() == Member.Status.ALIVE
          && id.toString().equals(each.tags().get(Member.ID))) {
        boolean _ = offer(new Input.ConnectionLost(each.name()));
      }
    }
  }

  /**
   * A member was reached after this agent had no connection to any. Each of the two corrects its
   * status of the other if necessary.
   */
  public void connectionRestored(String node) {
    boolean _ = offer(new Input.ConnectionRestored(node));
  }

  /**
   * Leaves the pool; completes when the other members have had time to receive that.
   *
   * @param permanently whether this agent does not rejoin by itself after its next start
   */
  public CompletionStage<@Nullable Void> leave(boolean permanently) {
    events.leaving(permanently);
    return end(new Input.Leave());
  }

  /**
   * Informs the other members that this agent restarts; completes when they have had time to
   * receive that.
   */
  public CompletionStage<@Nullable Void> restart() {
    return end(new Input.Restart(Tags.restarting(encryption.tags())));
  }

  private CompletionStage<@Nullable Void> end(Input input) {
    synchronized (this) {
      // No tags may replace those of a restart.
      starting = false;
    }
    joinRetry.close();
    return offer(input) ? events.left() : CompletableFuture.completedStage(null);
  }

  /** Stops without leaving; the other members will detect a failure. */
  @Override
  public void close() {
    joinRetry.close();
    GossipThread running = thread;
    if (running != null) {
      running.close();
    }
    writer.flush();
  }
}
