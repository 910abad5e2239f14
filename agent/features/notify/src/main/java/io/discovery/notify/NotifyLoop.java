package io.discovery.notify;

import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.document.LogText;
import io.discovery.document.url.HttpUrl;
import io.discovery.notify.NotifySettings.Channel;
import io.discovery.notify.core.Decisions;
import io.discovery.notify.core.LatestMessages;
import io.discovery.notify.core.LeaderWatch;
import io.discovery.notify.core.Notification;
import io.discovery.notify.core.Notifier;
import io.discovery.notify.core.PresentState;
import io.discovery.notify.core.RemovedContacts;
import io.discovery.notify.core.Timing;
import io.discovery.notify.core.UnreportedWatch;
import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.AlertMessage;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import io.discovery.runtime.WarnOnChange;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The thread that steps the notifier, writes its decisions to the log, and starts deliveries. */
final class NotifyLoop {
  private static final System.Logger LOG = System.getLogger("io.discovery.notify");

  /** Longest time between two steps, ms. With a short hold time they follow each other faster. */
  private static final long STEP_MILLIS = 1000;

  private static final int STEPS_PER_HOLD = 10;
  private static final long HEARTBEAT_MILLIS = 60_000;
  private static final Duration MAX_WAIT = Duration.ofSeconds(15);

  /** Most messages of {@link #own} that wait for their delivery. */
  private static final int MAX_OWN = 16;

  /** A wall clock that differs by more from the loop's time, ms, was set, and is followed. */
  private static final long CLOCK_STEP_MILLIS = 5_000;

  private final AgentParts agent;
  private final Feature.Server server;
  private final Channels channels;
  private final Findings findings;
  private final Loop loop = Scheduler.SYSTEM.loop("notify", this::run);
  private final Deliveries deliveries;
  private final LeaderWatch leaderWatch;
  private final LeaderWatch commitWatch;
  private final UnreportedWatch unreportedWatch;
  private final OwnIncidentsFile file;
  private final LatestMessages latest = new LatestMessages();

  /** Messages that this server sends without the log. */
  private final List<AlertMessage> own = new ArrayList<>();

  /** Results of deliveries that are not in the log yet. */
  private final Deque<AlertCommands.Delivery> unrecorded = new ArrayDeque<>();

  /** Contacts that a test message has reached since the last step. */
  private final Set<String> tested = ConcurrentHashMap.newKeySet();

  private volatile Map<String, PresentState> presentStates = Map.of();
  private Notifier notifier;
  private volatile NotifySettings settings;

  /** The settings of the last step. */
  private NotifySettings used;

  private long clockOffset = System.currentTimeMillis() - monotonicMillis();
  private long heartbeatAt;
  private long repetitionAt;
  private long sweepAt;
  private final WarnOnChange problem = new WarnOnChange(LOG);

  NotifyLoop(
      AgentParts agent,
      Feature.Server server,
      Channels channels,
      Findings findings,
      OwnIncidentsFile file,
      NotifySettings settings) {
    this.agent = agent;
    this.server = server;
    this.channels = channels;
    this.findings = findings;
    this.settings = settings;
    used = settings;
    notifier = new Notifier(agent.settings().page().onlyPassing());
    deliveries = new Deliveries(channels, loop::wake);
    leaderWatch = new LeaderWatch(agent.node());
    commitWatch = LeaderWatch.ofCommits(agent.node());
    unreportedWatch = new UnreportedWatch(agent.node());
    this.file = file;
    List<Incident> earlier = file.read();
    long now = System.currentTimeMillis();
    leaderWatch.resume(now, earlier);
    commitWatch.resume(now, earlier);
    unreportedWatch.resume(now, earlier);
  }

  void start() {
    loop.wake();
  }

  void use(NotifySettings changed) {
    settings = changed;
  }

  /** See {@link Notifier#presentStates}. Any thread. */
  Map<String, PresentState> presentStates() {
    return presentStates;
  }

  Deliveries deliveries() {
    return deliveries;
  }

  /** Ends the recorded failure of a contact that a test message has reached. Any thread. */
  void tested(String contact) {
    tested.add(contact);
    loop.wake();
  }

  void stop() {
    loop.close();
  }

  private Duration run() {
    NotifySettings present = settings;
    if (!present.equals(used)) {
      used = present;
      deliveries.resume();
    }
    try {
      step(now(), present);
      problem.clear();
    } catch (RuntimeException e) {
      warn(e instanceof CompletionException && e.getCause() != null ? e.getCause() : e);
    }
    return Duration.ofMillis(Math.min(STEP_MILLIS, present.timing().hold() / STEPS_PER_HOLD));
  }

  /** Ms since the epoch. If the wall clock was set, all hold times begin again. */
  private long now() {
    long offset = System.currentTimeMillis() - monotonicMillis();
    if (Math.abs(offset - clockOffset) > CLOCK_STEP_MILLIS) {
      clockOffset = offset;
      notifier = new Notifier(agent.settings().page().onlyPassing());
      // After a step back, these would otherwise wait for as long as the step was.
      heartbeatAt = 0;
      repetitionAt = 0;
      sweepAt = 0;
      deliveries.resume();
      leaderWatch.restart(monotonicMillis() + offset);
      commitWatch.restart(monotonicMillis() + offset);
    }
    return monotonicMillis() + clockOffset;
  }

  private static long monotonicMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  private void warn(Throwable failure) {
    String why = String.valueOf(failure.getMessage());
    if (problem.changesTo(why)
        && !(failure instanceof CommandFailure f && f.kind() == CommandFailure.Kind.NO_LEADER)) {
      LOG.log(
          Level.WARNING,
          "notifications are delayed: " + why,
          failure instanceof CommandFailure ? null : failure);
    }
  }

  private void step(long now, NotifySettings present) {
    PublishedState published = agent.catalog().published();
    boolean leads = server.leadership().leads(published);
    Decisions decisions =
        notifier.step(
            now,
            published.snapshot(),
            agent.catalog().wallTimes(),
            leads,
            present.timing(),
            present.contacts());
    presentStates = notifier.presentStates();
    watchLeader(now, present, published);
    collectResults(now);
    boolean repeats =
        now >= repetitionAt
            && present.channels().values().stream().anyMatch(Channel::getsRepetitions);
    boolean confirmed = false;
    try {
      if (published.knownLeader()) {
        record();
      }
      confirmed = leads && lead(now, present, published, decisions, repeats);
    } finally {
      deliver(now, present, confirmed, repeats);
    }
  }

  /**
   * @param confirmed whether this server is the leader, and so sends the messages of the log
   */
  private void deliver(long now, NotifySettings present, boolean confirmed, boolean repeats) {
    AlertState alerts = AlertState.in(agent.state());
    List<AlertMessage> waiting = new ArrayList<>(own);
    if (confirmed) {
      waiting.addAll(alerts.outbox());
    }
    deliveries.start(now, present, waiting);

    List<Incident> ownOpen =
        Stream.of(leaderWatch.open(), commitWatch.open(), unreportedWatch.open())
            .filter(Objects::nonNull)
            .toList();
    if (own.isEmpty()) {
      // Only what the contacts know: a restart must repeat a message that has not reached them.
      file.update(ownOpen);
    }
    List<Incident> open = new ArrayList<>(ownOpen);
    open.addAll(alerts.incidents().values());
    waiting.forEach(latest::add);
    latest.retain(now, open);
    if (repeats) {
      repetitionAt = now + present.timing().repetition();
      deliveries.repeat(
          now, present, latest.of(confirmed ? open : ownOpen, present.text(), agent.datacenter()));
    }
  }

  private void watchLeader(long now, NotifySettings present, PublishedState published) {
    Timing timing = present.timing();
    boolean hasLeader = published.knownLeader() || agent.servers().cluster().isEmpty();
    boolean speaks = server.isFirstReachable().getAsBoolean();
    addOwn(present, leaderWatch.step(now, hasLeader, speaks, timing, present.contacts()));
    addOwn(
        present,
        commitWatch.step(
            now, !server.isStalled().getAsBoolean(), true, timing, present.contacts()));
    // By another clock, a silence is over or a turn is overdue. That difference is a risk already.
    long ahead = now - agent.catalog().leaderMillis().orElse(now);
    if (published.knownLeader() && Math.abs(ahead) < timing.unreported()) {
      long version = AlertState.in(published.snapshot()).version();
      addOwn(
          present,
          unreportedWatch.step(now, notifier.unreported(), version, timing, present.contacts()));
    } else {
      unreportedWatch.restart(now);
    }
  }

  private void addOwn(NotifySettings present, @Nullable Notification found) {
    if (found == null) {
      return;
    }
    AlertMessage message = present.text().render(found, agent.datacenter(), Map.of());
    logWritten(message);
    own.add(message);
    if (own.size() > MAX_OWN) {
      deliveries.dropped(own.removeFirst(), MAX_OWN);
    }
  }

  private void collectResults(long now) {
    PublishedState published = agent.catalog().published();
    for (AlertCommands.Delivery each : deliveries.results(now)) {
      AlertState.Failure failure = each.failure();
      AlertState.Failure known = AlertState.in(published.snapshot()).failures().get(each.contact());
      boolean isNews =
          failure == null ? known != null : known == null || !known.text().equals(failure.text());
      boolean isOwn =
          each.message().equals(Deliveries.NO_MESSAGE)
              ? !server.leadership().leads(published)
              : own.stream().anyMatch(message -> message.id().equals(each.message()));
      if (!isOwn && (each.finished() || isNews)) {
        unrecorded.add(each);
      }
    }
    own.removeIf(deliveries::isFinished);
    for (String contact : List.copyOf(tested)) {
      tested.remove(contact);
      if (AlertState.in(published.snapshot()).failures().containsKey(contact)) {
        endFailure(contact);
      }
    }
  }

  private void endFailure(String contact) {
    unrecorded.add(new AlertCommands.Delivery(Deliveries.NO_MESSAGE, contact, false, null));
  }

  /** Comes before the next deliveries, and also on a server that has ceased to lead. */
  private void record() {
    while (!unrecorded.isEmpty()) {
      var _ = submit(unrecorded.getFirst());
      unrecorded.removeFirst();
    }
  }

  /** Returns whether there may be something to send, and this server is confirmed as leader. */
  private boolean lead(
      long now,
      NotifySettings present,
      PublishedState published,
      Decisions decisions,
      boolean repeats) {
    if (!decisions.isEmpty() && !backdate(decisions, present.timing())) {
      decide(present, AlertState.in(published.snapshot()).version(), decisions);
    }
    Snapshot state = agent.state();
    if (now >= sweepAt) {
      sweepAt = now + present.timing().hold();
      Set<String> unconfigured = RemovedContacts.unconfigured(state, present.contacts());
      deliveries.expire(now, unconfigured);
      RemovedContacts.of(state, unconfigured).forEach(this::endFailure);
    }
    if (AlertState.in(state).outbox().isEmpty() && now < heartbeatAt && !repeats) {
      return false;
    }
    // A new leader may not have applied yet what its predecessor has delivered.
    var _ = await(server.leadership().confirmed(published));
    if (now >= heartbeatAt && commitWatch.open() == null) {
      heartbeatAt = now + HEARTBEAT_MILLIS;
      present.heartbeatUrl().ifPresent(this::startHeartbeat);
    }
    return true;
  }

  /** Asks the timeline for failures from before the start, and returns whether one was older. */
  private boolean backdate(Decisions decisions, Timing timing) {
    boolean older = false;
    for (Map.Entry<Notification.Item, Long> each :
        findings
            .starts(decisions.notifications(), it -> notifier.mayBeOlder(it, timing))
            .entrySet()) {
      older |= notifier.backdate(each.getKey(), each.getValue());
    }
    return older;
  }

  private void decide(NotifySettings present, long version, Decisions decisions) {
    var found = findings.of(decisions.notifications());
    List<AlertMessage> messages =
        decisions.notifications().stream()
            .map(each -> present.text().render(each, agent.datacenter(), found))
            .toList();
    List<AlertMessage> before = AlertState.in(agent.state()).outbox();
    if (submit(
            new AlertCommands.Decide(
                version, decisions.open(), decisions.closed(), messages, decisions.settled()))
        instanceof Command.Result.Done) {
      messages.forEach(NotifyLoop::logWritten);
      long added = messages.stream().filter(each -> !each.contacts().isEmpty()).count();
      before.stream()
          .limit(Math.max(0, before.size() + added - AlertState.MAX_OUTBOX))
          .forEach(each -> deliveries.dropped(each, AlertState.MAX_OUTBOX));
    }
  }

  private static void logWritten(AlertMessage message) {
    LOG.log(
        Level.INFO,
        "notification written subject=%s contacts=%s"
            .formatted(
                LogText.value(message.subject()),
                LogText.value(String.join(",", message.contacts()))));
  }

  private Command.Result submit(Command command) {
    return await(agent.catalog().submit(command)).result();
  }

  /** A leader waits for a majority without a limit, and this loop must go on to report that. */
  private static <T extends @Nullable Object> T await(CompletionStage<T> stage) {
    CompletableFuture<T> result = stage.toCompletableFuture().copy();
    Scheduler.Timer late =
        Scheduler.SYSTEM.after(
            MAX_WAIT,
            () ->
                result.completeExceptionally(
                    new CommandFailure(
                        CommandFailure.Kind.INDETERMINATE,
                        "the servers have not committed a write in time")));
    try {
      return CommandFailure.await(result);
    } finally {
      late.cancel();
    }
  }

  private void startHeartbeat(HttpUrl url) {
    Threads.startVirtual("notify-heartbeat", () -> sendHeartbeat(url));
  }

  private void sendHeartbeat(HttpUrl url) {
    try {
      channels.heartbeat(url);
    } catch (DeliveryFailure | InterruptedException e) {
      LOG.log(Level.WARNING, "notify.heartbeat_url was not reached: " + e.getMessage());
    }
  }
}
