package io.discovery.notify;

import io.discovery.catalog.AlertMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which message is sent to which contact next. Each contact gets its messages in order, and
 * one that fails holds up no other. Times are in ms. Belongs to one thread.
 */
public final class Outbox {
  /** A message that has failed for this long is given up. */
  public static final long GIVE_UP_MILLIS = 24 * 3_600_000L;

  static final long FIRST_PAUSE_MILLIS = 2_000;
  static final long LONGEST_PAUSE_MILLIS = 60_000;

  /** Most deliveries at the same time. */
  private static final int MAX_RUNNING = 8;

  /** One message to one contact. */
  public record Delivery(AlertMessage message, String contact) {}

  private record Pause(long until, long length) {}

  private final Set<String> running = new HashSet<>();
  private final Map<String, Pause> pauses = new HashMap<>();

  /** The ids of finished deliveries that the waiting messages still contain, by contact. */
  private final Map<String, Set<String>> finished = new HashMap<>();

  /**
   * Returns the deliveries to start. Call {@link #ended} for each.
   *
   * @param waiting the messages that are not recorded as delivered, the oldest first
   */
  public List<Delivery> start(long now, List<AlertMessage> waiting) {
    List<Delivery> due = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    Set<String> ids = new HashSet<>();
    for (AlertMessage message : waiting) {
      ids.add(message.id());
      for (String contact : message.contacts()) {
        Pause pause = pauses.get(contact);
        if (!isFinished(message.id(), contact)
            && seen.add(contact)
            && (pause == null || now >= pause.until())
            && running.size() < MAX_RUNNING
            && running.add(contact)) {
          due.add(new Delivery(message, contact));
        }
      }
    }
    pauses.keySet().retainAll(seen);
    finished.values().forEach(each -> each.retainAll(ids));
    finished.values().removeIf(Set::isEmpty);
    return due;
  }

  /** Whether this server has finished the delivery, although that may not be recorded yet. */
  public boolean isFinished(String message, String contact) {
    return finished.getOrDefault(contact, Set.of()).contains(message);
  }

  /**
   * Notes the end of an attempt.
   *
   * @param finishes whether it succeeded or is given up; otherwise it is repeated after a pause
   */
  public void ended(long now, Delivery delivery, boolean finishes) {
    String contact = delivery.contact();
    running.remove(contact);
    Pause before = pauses.remove(contact);
    if (finishes) {
      finished.computeIfAbsent(contact, _ -> new HashSet<>()).add(delivery.message().id());
    } else {
      long length =
          before == null ? FIRST_PAUSE_MILLIS : Math.min(2 * before.length(), LONGEST_PAUSE_MILLIS);
      pauses.put(contact, new Pause(now + length, length));
    }
  }
}
