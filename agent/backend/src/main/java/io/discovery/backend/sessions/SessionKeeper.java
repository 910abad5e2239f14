package io.discovery.backend.sessions;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.Leadership;
import io.discovery.backend.PublishedState;
import io.discovery.backend.TopicWakeup;
import io.discovery.catalog.Topic;
import io.discovery.catalog.leader.SessionTimers;
import io.discovery.catalog.leader.SessionTimers.Answer;
import io.discovery.catalog.leader.SessionTimers.Expiry;
import io.discovery.catalog.leader.SessionTimers.Input;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.Versioned;
import io.discovery.os.Failures;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.WarnOnChange;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Runs the timers of sessions. All their events are processed by one loop in the order of arrival,
 * so a renewal comes either before or after the decision to end its session. Public methods may be
 * called from any thread and return at once.
 */
public final class SessionKeeper implements Renewals {
  private static final Logger LOG = System.getLogger("io.discovery.sessions");

  /** Maximum number of waiting renewals of all sessions. */
  private static final int MAX_WAITING = 4096;

  private final Scheduler scheduler;
  private final CatalogAccess catalog;
  private final Leadership leadership;
  private final Loop loop;
  private final List<TopicWakeup> topics;

  /** Bounded by the requests of clients and by the number of sessions. */
  private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();

  private final SessionTimers timers = new SessionTimers();

  // The following fields are used by the loop only.
  private final Map<Long, Waiting> waiting = new HashMap<>();

  private long tickets;
  private long wakeAt = SessionTimers.NEVER;
  private final WarnOnChange expiryFailure = new WarnOnChange(LOG);

  /** A renewal that waits for its result. */
  private record Waiting(String id, CompletableFuture<Optional<Versioned<Session>>> answer) {
    void fail(CommandFailure.Kind kind, String why) {
      answer.completeExceptionally(new CommandFailure(kind, why));
    }
  }

  /** Creates a keeper that is not started yet. */
  public SessionKeeper(Scheduler scheduler, CatalogAccess catalog, Leadership leadership) {
    this.scheduler = scheduler;
    this.catalog = catalog;
    this.leadership = leadership;
    loop = scheduler.loop("sessions", this::run);
    topics =
        List.of(
            new TopicWakeup(catalog, new Topic.AllSessions(), loop),
            new TopicWakeup(catalog, new Topic.Leader(), loop));
  }

  /** Starts the timers. */
  public void start() {
    loop.wake();
  }

  /** Stops; completes when no timer and no watch is left. */
  public CompletionStage<Void> stop() {
    loop.close();
    return loop.ended().thenRun(this::failAll);
  }

  private synchronized void failAll() {
    for (Runnable next = events.poll(); next != null; next = events.poll()) {
      next.run();
    }
    waiting
        .values()
        .forEach(each -> each.answer().completeExceptionally(CommandFailure.noLeader()));
    waiting.clear();
  }

  @Override
  public CompletionStage<Optional<Versioned<Session>>> renew(String id) {
    return leadership
        .confirmed(catalog.published())
        .thenCompose(_ -> {
          Waiting renewal = new Waiting(id, new CompletableFuture<>());
          post(() -> renew(renewal));
          return renewal.answer();
        });
  }

  private void renew(Waiting renewal) {
    if (waiting.size() >= MAX_WAITING) {
      renewal.fail(CommandFailure.Kind.BUSY, "too many session renewals are waiting");
    } else {
      long ticket = tickets++;
      waiting.put(ticket, renewal);
      step(new Input.Renew(ticket, renewal.id()));
    }
  }

  private Duration run() {
    topics.forEach(TopicWakeup::renew);
    for (Runnable next = events.poll(); next != null; next = events.poll()) {
      next.run();
    }
    step(new Input.TimePassed());
    return scheduler.until(wakeAt);
  }

  private void step(Input input) {
    if (loop.ended().isDone()) {
      return;
    }
    PublishedState published = catalog.published();
    long now = scheduler.nanos();
    execute(timers.step(now, new Input.Seen(leadership.leads(published), published.snapshot())));
    execute(timers.step(now, input));
  }

  private void execute(SessionTimers.Output output) {
    for (Answer answer : output.answers()) {
      answer(answer);
    }
    for (Expiry expiry : output.expiries()) {
      propose(expiry);
    }
    wakeAt = output.wakeAt();
  }

  private void answer(Answer answer) {
    Waiting renewal = waiting.remove(answer.ticket());
    if (renewal == null) {
      return;
    }
    switch (answer.renewal()) {
      case RENEWED ->
          renewal.answer().complete(catalog.published().snapshot().sessions().get(renewal.id()));
      case GONE -> renewal.answer().complete(Optional.empty());
      case NOT_LEADING -> renewal.answer().completeExceptionally(CommandFailure.noLeader());
      case UNDECIDED ->
          renewal.fail(
              CommandFailure.Kind.INDETERMINATE,
              "the session may have ended before it could be renewed");
    }
  }

  private void propose(Expiry expiry) {
    LOG.log(Level.DEBUG, "session expires id=" + expiry.command().session());
    var _ =
        catalog
            .submit(expiry.command())
            .whenComplete((_, failure) -> post(() -> ended(expiry, failure)));
  }

  private void ended(Expiry expiry, @Nullable Throwable failure) {
    if (failure == null) {
      expiryFailure.clear();
    } else {
      expiryFailure.warnFirst(
          "cannot end the expired session %s (%s); the leader tries again, so no action is needed"
              .formatted(expiry.command().session(), failure.getMessage()));
    }
    step(new Input.Ended(expiry.ticket(), end(failure)));
  }

  private static SessionTimers.End end(@Nullable Throwable failure) {
    return switch (Failures.cause(failure)) {
      case null -> SessionTimers.End.APPLIED;
      case CommandFailure f when f.kind() != CommandFailure.Kind.INDETERMINATE ->
          SessionTimers.End.REFUSED;
      default -> SessionTimers.End.UNKNOWN;
    };
  }

  private void post(Runnable event) {
    events.add(event);
    loop.wake();
    if (loop.ended().isDone()) {
      failAll();
    }
  }
}
