package io.discovery.agent.notifications;

import io.discovery.catalog.AlertCommands;
import io.discovery.catalog.AlertMessage;
import io.discovery.catalog.AlertState;
import io.discovery.local.document.LogText;
import io.discovery.notify.Outbox;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Runs the deliveries of an {@link Outbox}, each on a thread of its own. Belongs to one thread. */
final class Deliveries {
  private static final System.Logger LOG = System.getLogger("io.discovery.notify");

  private record Ended(Outbox.Delivery delivery, @Nullable DeliveryFailure failure) {}

  final LongAdder delivered = new LongAdder();
  final LongAdder failed = new LongAdder();
  private final Outbox outbox = new Outbox();
  private final Queue<Ended> ended = new ConcurrentLinkedQueue<>();
  private final Channels channels;
  private final Runnable wake;

  /** The last failure that was logged for each contact with waiting messages. */
  private final Map<String, String> logged = new HashMap<>();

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
    }
    for (Outbox.Delivery each : outbox.start(now, waiting)) {
      Thread.ofVirtual().name("notify-delivery").start(() -> attempt(settings, each));
    }
  }

  private void attempt(NotifySettings settings, Outbox.Delivery delivery) {
    DeliveryFailure failure = null;
    try {
      channels.deliver(settings, delivery.message(), delivery.contact(), false);
    } catch (DeliveryFailure e) {
      failure = e;
    } catch (InterruptedException | RuntimeException e) {
      failure = new DeliveryFailure(e.toString(), false);
    }
    ended.add(new Ended(delivery, failure));
    wake.run();
  }

  /** Logs the attempts that have ended, and returns their results. */
  List<AlertCommands.Delivery> results(long now) {
    List<AlertCommands.Delivery> results = new ArrayList<>();
    for (Ended each = ended.poll(); each != null; each = ended.poll()) {
      AlertMessage message = each.delivery().message();
      String contact = each.delivery().contact();
      DeliveryFailure failure = each.failure();
      boolean finished =
          failure == null
              || failure.isPermanent()
              || now - message.timeMillis() >= Outbox.GIVE_UP_MILLIS;
      outbox.ended(now, each.delivery(), finished);
      String what = "contact=%s subject=%s".formatted(contact, LogText.value(message.subject()));
      String why = failure == null ? "" : String.valueOf(failure.getMessage());
      (failure == null ? delivered : failed).increment();
      if (failure == null) {
        LOG.log(Level.INFO, "notification delivered " + what);
      } else if (finished) {
        LOG.log(Level.ERROR, "notification is lost " + what + ": " + why);
      } else if (!why.equals(logged.put(contact, why))) {
        LOG.log(
            Level.WARNING,
            "notification is not delivered yet and will be repeated " + what + ": " + why);
      }
      results.add(
          new AlertCommands.Delivery(
              message.id(),
              contact,
              finished,
              failure == null ? null : new AlertState.Failure(contact, why, now)));
    }
    return results;
  }

  /** Whether every contact of the message has it, or will never get it. */
  boolean isFinished(AlertMessage message) {
    return message.contacts().stream().allMatch(each -> outbox.isFinished(message.id(), each));
  }
}
