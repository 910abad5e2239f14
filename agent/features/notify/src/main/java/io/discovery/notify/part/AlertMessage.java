package io.discovery.notify.part;

import java.util.List;

/**
 * A finished notification. It is replicated before it is sent, so that a new leader sends the same
 * one, under the same id.
 *
 * @param id unique; the first message of an incident has the incident's id
 * @param event "problem", "update", "reminder", "recovery", "gone", "notice" or "test"
 * @param severity {@code urgent}, {@code warning} or, if it ends its incident, {@code ok}
 * @param sinceMillis when the failure began, ms since the epoch
 * @param timeMillis when the message was written
 * @param subject one line
 * @param contacts those who have not received it yet: mail addresses and names of channels
 */
public record AlertMessage(
    String id,
    String incident,
    String event,
    String severity,
    List<String> services,
    long sinceMillis,
    long timeMillis,
    String subject,
    String text,
    List<String> contacts) {
  public AlertMessage {
    services = List.copyOf(services);
    contacts = List.copyOf(contacts);
  }

  /** Whether it follows another message of its incident. */
  public boolean isReply() {
    return !id.equals(incident);
  }

  /** Whether it ends its incident without a recovery. */
  public boolean isGone() {
    return event.equals("gone");
  }

  /** Whether it opens no incident, so that no message will end it. */
  public boolean isNotice() {
    return event.equals("notice");
  }

  AlertMessage without(String contact) {
    List<String> left = contacts.stream().filter(each -> !each.equals(contact)).toList();
    return new AlertMessage(
        id, incident, event, severity, services, sinceMillis, timeMillis, subject, text, left);
  }
}
