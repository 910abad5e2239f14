package io.discovery.notify;

import io.discovery.document.LogText;
import io.discovery.notify.core.Outbox;
import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.AlertMessage;
import io.discovery.notify.part.AlertState;
import io.discovery.runtime.Threads;
import io.discovery.runtime.WarnOnChange;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Runs the deliveries of an {@link Outbox}, each on a thread of its own. Belongs to one thread. */
final class Deliveries {
  /** In a result, in place of a message's id: it is that of a repetition or a test. */
  static final String NO_MESSAGE = "";

  private static final System.Logger LOG = System.getLogger("io.discovery.notify");

  /**
   * @param delivery null for a repetition
   */
  private record Ended(
      String contact, Outbox.@Nullable Delivery delivery, @Nullable DeliveryFailure failure) {}

  private interface Attempt {
    void run() throws DeliveryFailure, InterruptedException;
  }

  final LongAdder delivered = new LongAdder();
  final LongAdder failed = new LongAdder();
  final LongAdder lost = new LongAdder();
  private final Outbox outbox = new Outbox();
  private final Queue<Ended> ended = new ConcurrentLinkedQueue<>();
  private final Channels channels;
  private final Runnable wake;

  /** The last failure that was logged for each contact with waiting messages. */
  private final Map<String, WarnOnChange> logged = new HashMap<>();

  /** The results that the next call of {@link #results} returns. */
  private final List<AlertCommands.Delivery> results = new ArrayList<>();

  /** The last refusal of each contact with waiting messages. */
  private final Map<String, AlertState.Failure> refusals = new HashMap<>();

  /** The channels whose last repetition has failed. */
  private final Set<String> unrepeated = new HashSet<>();

  /**
   * @param wake called on any thread when an attempt has ended
   */
  Deliveries(Channels channels, Runnable wake) {
    this.channels = channels;
    this.wake = wake;
  }

  /** Starts the deliveries that are due. */
  void start(long now, NotifySettings settings, List<AlertMessage> waiting) {
    if (waiting.isEmpty()) {
      logged.clear();
      refusals.clear();
    }
    for (Outbox.Delivery each : outbox.start(now, waiting)) {
      String contact = each.contact();
      launch(contact, each, () -> channels.deliver(settings, each.message(), contact, _ -> {}));
    }
  }

  /**
   * Sends the latest messages of incidents again to the channels that expect that and are idle.
   * After a failure it asks even without a message, so that the failure is not shown for ever.
   */
  void repeat(long now, NotifySettings settings, List<AlertMessage> latest) {
    unrepeated.retainAll(settings.channels().keySet());
    settings
        .channels()
        .forEach((name, channel) -> {
          List<AlertMessage> its =
              latest.stream().filter(each -> each.contacts().contains(name)).toList();
          if (channel.getsRepetitions()
              && (!its.isEmpty() || unrepeated.contains(name))
              && outbox.startRepetition(now, name)) {
            launch(name, null, () -> channels.repeat(channel, its));
          }
        });
  }

  /** Ends all pauses, because an operator may have repaired the settings. */
  void resume() {
    outbox.resume();
  }

  private void launch(String contact, Outbox.@Nullable Delivery delivery, Attempt attempt) {
    Threads.startVirtual("notify-delivery", () -> run(contact, delivery, attempt));
  }

  private void run(String contact, Outbox.@Nullable Delivery delivery, Attempt attempt) {
    // An Error, such as a lack of memory, must not leave the contact busy for ever.
    DeliveryFailure failure =
        new DeliveryFailure(
            "internal error in discovery; see the agent log of the leader, and report this bug",
            false);
    try {
      attempt.run();
      failure = null;
    } catch (DeliveryFailure e) {
      failure = e;
    } catch (InterruptedException | RuntimeException e) {
      LOG.log(Level.ERROR, "cannot notify " + contact + " because of an internal error", e);
    } finally {
      ended.add(new Ended(contact, delivery, failure));
      wake.run();
    }
  }

  /** Logs the attempts that have ended, and returns their results. */
  List<AlertCommands.Delivery> results(long now) {
    for (Ended each = ended.poll(); each != null; each = ended.poll()) {
      String contact = each.contact();
      Outbox.Delivery delivery = each.delivery();
      DeliveryFailure failure = each.failure();
      boolean finished = false;
      if (delivery == null) {
        repetitionEnded(now, contact, failure);
      } else {
        finished = deliveryEnded(now, delivery, failure);
      }
      if (failure != null) {
        outbox.retryAfter(now, contact, failure.retryAfterMillis());
      }
      results.add(
          new AlertCommands.Delivery(
              delivery == null ? NO_MESSAGE : delivery.message().id(),
              contact,
              finished,
              failure == null
                  ? null
                  : new AlertState.Failure(contact, String.valueOf(failure.getMessage()), now)));
    }
    List<AlertCommands.Delivery> all = List.copyOf(results);
    results.clear();
    return all;
  }

  /**
   * Gives up the refused messages that are too old, or whose contact is gone.
   *
   * @param removed the contacts that nothing names any more
   */
  void expire(long now, Set<String> removed) {
    for (Outbox.Delivery each : outbox.expire(now, removed)) {
      giveUp(
          each,
          removed.contains(each.contact())
              ? "the contact has been removed"
              : "the notification is a day old");
    }
  }

  private void giveUp(Outbox.Delivery refused, String why) {
    String contact = refused.contact();
    lose(
        refused.message(),
        contact,
        "the receiver refused it; it will not be sent again, because " + why);
    results.add(
        new AlertCommands.Delivery(refused.message().id(), contact, true, refusals.get(contact)));
  }

  private void repetitionEnded(long now, String channel, @Nullable DeliveryFailure failure) {
    outbox.attemptEnded(now, channel, failure != null);
    if (failure == null) {
      unrepeated.remove(channel);
    } else if (unrepeated.add(channel)) {
      LOG.log(
          Level.WARNING,
          "cannot resend the open incidents to the channel " + channel + ": " + failure.logText());
    }
  }

  /** Returns whether no further attempt follows. */
  private boolean deliveryEnded(
      long now, Outbox.Delivery delivery, @Nullable DeliveryFailure failure) {
    AlertMessage message = delivery.message();
    String contact = delivery.contact();
    boolean finished = failure == null || now - message.timeMillis() >= Outbox.GIVE_UP_MILLIS;
    if (failure != null && failure.isRefusal() && !finished) {
      outbox.refused(now, delivery);
      String text = String.valueOf(failure.getMessage());
      refusals.put(contact, new AlertState.Failure(contact, text, now));
    } else {
      outbox.ended(now, delivery, finished);
    }
    (failure == null ? delivered : failed).increment();
    if (failure == null) {
      LOG.log(Level.INFO, "notification delivered " + describe(message, contact));
      outbox
          .accepted(delivery)
          .forEach(each -> giveUp(each, "a later notification has been delivered"));
    } else if (finished) {
      lose(message, contact, failure.logText());
    } else if (logged
        .computeIfAbsent(contact, _ -> new WarnOnChange(LOG))
        .changesTo(String.valueOf(failure.getMessage()))) {
      LOG.log(
          Level.WARNING,
          "notification is not delivered yet and will be repeated %s: %s"
              .formatted(describe(message, contact), failure.logText()));
    }
    return finished;
  }

  /** Reports a message that a full queue has dropped. */
  void dropped(AlertMessage message, int limit) {
    for (String contact : message.contacts()) {
      if (!outbox.isFinished(message.id(), contact)) {
        lose(message, contact, "more than " + limit + " messages are queued");
      }
    }
  }

  private void lose(AlertMessage message, String contact, String why) {
    lost.increment();
    LOG.log(Level.ERROR, "notification is lost " + describe(message, contact) + ": " + why);
  }

  private static String describe(AlertMessage message, String contact) {
    return "contact=%s subject=%s".formatted(contact, LogText.value(message.subject()));
  }

  /** Whether every contact of the message has it, or will never get it. */
  boolean isFinished(AlertMessage message) {
    return message.contacts().stream().allMatch(each -> outbox.isFinished(message.id(), each));
  }
}
