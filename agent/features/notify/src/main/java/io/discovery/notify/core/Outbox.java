package io.discovery.notify.core;

import io.discovery.catalog.alerts.Contacts;
import io.discovery.notify.part.AlertMessage;
import io.discovery.runtime.retry.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which message is sent to which contact next. Each contact gets its messages in order, one
 * at a time, and no channel waits for another contact. Only a {@linkplain RefusedMessages refused}
 * message is overtaken. Times are in ms. Belongs to one thread.
 */
public final class Outbox {
  /** A message that has failed for this long is given up. */
  public static final long GIVE_UP_MILLIS = 24 * 3_600_000L;

  static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  /** Longest pause that a receiver can ask for, so that a wrong date does not silence it. */
  static final long MAX_RETRY_AFTER_MILLIS = 3_600_000;

  /** Most mails at the same time: all go to one mail server, which limits a client's sessions. */
  static final int MAX_MAILS = 8;

  /** One message to one contact. */
  public record Delivery(AlertMessage message, String contact) {}

  private record Pause(long until, Backoff backoff) {}

  private final Set<String> running = new HashSet<>();
  private final Map<String, Pause> pauses = new HashMap<>();

  /** The ids of finished deliveries that the waiting messages still contain, by contact. */
  private final Map<String, Set<String>> finished = new HashMap<>();

  /** The next delivery of each contact that has one. */
  private final Map<String, Delivery> next = new LinkedHashMap<>();

  /** By contact. */
  private final Map<String, RefusedMessages> refused = new HashMap<>();

  /** The id of the newest waiting message of each incident. */
  private final Map<String, String> newest = new HashMap<>();

  /**
   * Returns the deliveries to start. Call {@link #ended} or {@link #refused} for each.
   *
   * @param waiting the messages that are not recorded as delivered, the oldest first
   */
  public List<Delivery> start(long now, List<AlertMessage> waiting) {
    next.clear();
    newest.clear();
    Set<String> ids = new HashSet<>();
    for (AlertMessage message : waiting) {
      ids.add(message.id());
      newest.put(message.incident(), message.id());
    }
    refused.forEach((contact, its) -> {
      var _ = its.remove(each -> !ids.contains(each.id()) || isFinished(each.id(), contact));
      its.release(now, newest);
    });
    refused.values().removeIf(RefusedMessages::isEmpty);
    for (AlertMessage message : waiting) {
      for (String contact : message.contacts()) {
        RefusedMessages its = refused.get(contact);
        if (!isFinished(message.id(), contact) && (its == null || !its.skips(message))) {
          next.computeIfAbsent(contact, _ -> new Delivery(message, contact));
        }
      }
    }
    // A pause outlasts the messages: a leader that is not confirmed passes none for a moment.
    pauses.values().removeIf(pause -> now - pause.until() > LONGEST_PAUSE.toMillis());
    finished.values().forEach(each -> each.retainAll(ids));
    finished.values().removeIf(Set::isEmpty);

    List<Delivery> due = new ArrayList<>();
    long mails = running.stream().filter(Contacts::isAddress).count();
    // Addresses that keep failing must not occupy all sessions.
    Comparator<Delivery> failingLast =
        Comparator.comparing(each -> pauses.containsKey(each.contact()));
    for (Delivery each : next.values().stream().sorted(failingLast).toList()) {
      boolean isMail = Contacts.isAddress(each.contact());
      if ((!isMail || mails < MAX_MAILS) && isReady(now, each.contact())) {
        running.add(each.contact());
        mails += isMail ? 1 : 0;
        due.add(each);
      }
    }
    return due;
  }

  /**
   * Starts a request that only repeats earlier messages, if the channel has nothing else to do. So
   * a repetition cannot overtake a message. If true, call {@link #attemptEnded} at its end.
   */
  public boolean startRepetition(long now, String channel) {
    return !next.containsKey(channel) && isReady(now, channel) && running.add(channel);
  }

  private boolean isReady(long now, String contact) {
    Pause pause = pauses.get(contact);
    return !running.contains(contact) && (pause == null || now >= pause.until());
  }

  /** Whether this server has finished the delivery, although that may not be recorded yet. */
  public boolean isFinished(String message, String contact) {
    return finished.getOrDefault(contact, Set.of()).contains(message);
  }

  /**
   * Notes the end of an attempt to deliver a message.
   *
   * @param finishes whether it succeeded or is given up; otherwise it is repeated after a pause
   */
  public void ended(long now, Delivery delivery, boolean finishes) {
    if (finishes) {
      finish(delivery);
    }
    attemptEnded(now, delivery.contact(), !finishes);
  }

  private void finish(Delivery delivery) {
    finished.computeIfAbsent(delivery.contact(), _ -> new HashSet<>()).add(delivery.message().id());
  }

  /** Notes that the receiver has refused this very message. The next one does not wait for it. */
  public void refused(long now, Delivery delivery) {
    AlertMessage message = delivery.message();
    refused
        .computeIfAbsent(delivery.contact(), _ -> new RefusedMessages(now))
        .add(message, newest.getOrDefault(message.incident(), message.id()));
    attemptEnded(now, delivery.contact(), false);
  }

  /**
   * Has the refused messages of a contact tried again, because it has accepted one.
   *
   * @return the older ones of the same incident, which are given up: a problem that arrived after
   *     its recovery would never be resolved
   */
  public List<Delivery> accepted(Delivery delivery) {
    RefusedMessages its = refused.get(delivery.contact());
    if (its == null) {
      return List.of();
    }
    its.releaseAll();
    return giveUp(delivery.contact(), its.removeBefore(delivery.message()));
  }

  /**
   * Gives up and returns the refused messages that are too old, or whose contact is gone.
   *
   * @param removed the contacts that nothing names any more
   */
  public List<Delivery> expire(long now, Set<String> removed) {
    List<Delivery> expired = new ArrayList<>();
    refused.forEach((contact, its) -> {
      long limit = removed.contains(contact) ? Long.MAX_VALUE : now - GIVE_UP_MILLIS;
      if (!running.contains(contact)) {
        expired.addAll(giveUp(contact, its.remove(each -> each.timeMillis() <= limit)));
      }
    });
    return expired;
  }

  private List<Delivery> giveUp(String contact, List<AlertMessage> messages) {
    List<Delivery> all = messages.stream().map(each -> new Delivery(each, contact)).toList();
    all.forEach(this::finish);
    return all;
  }

  /**
   * Frees a contact for its next attempt.
   *
   * @param pause whether that waits, twice as long as the one before
   */
  public void attemptEnded(long now, String contact, boolean pause) {
    running.remove(contact);
    Pause before = pauses.remove(contact);
    if (pause) {
      Backoff backoff = before == null ? new Backoff(FIRST_PAUSE, LONGEST_PAUSE) : before.backoff();
      pauses.put(contact, new Pause(now + backoff.next().toMillis(), backoff));
    }
  }

  /** Lengthens the pause after a failed attempt to the time that the receiver has asked for. */
  public void retryAfter(long now, String contact, long millis) {
    long until = now + Math.min(millis, MAX_RETRY_AFTER_MILLIS);
    pauses.computeIfPresent(
        contact, (_, pause) -> new Pause(Math.max(pause.until(), until), pause.backoff()));
    RefusedMessages its = refused.get(contact);
    if (its != null) {
      its.postpone(until);
    }
  }

  /** Ends all pauses, because the settings have changed. */
  public void resume() {
    pauses.clear();
    refused.values().forEach(RefusedMessages::releaseAll);
  }
}
