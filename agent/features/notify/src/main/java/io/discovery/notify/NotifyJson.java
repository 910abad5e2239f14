package io.discovery.notify;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON of {@code /v1/notify}. */
public interface NotifyJson {
  /** The incidents as one server knows them, and the number of messages that wait. */
  record StatusJson(
      String server,
      boolean configured,
      int waiting,
      List<IncidentJson> incidents,
      List<FailureJson> failures,
      List<SilenceJson> silences) {}

  /**
   * An open incident.
   *
   * @param summary its present state
   * @param notified when its last message was written
   * @param message the summary in that message
   * @param undelivered the contacts that this message has not reached
   */
  record IncidentJson(
      String id,
      String kind,
      String summary,
      boolean urgent,
      String since,
      String notified,
      List<String> services,
      List<String> machines,
      List<String> contacts,
      @Nullable Acknowledged acknowledged,
      String message,
      List<String> undelivered,
      boolean silenced) {}

  /** Who has acknowledged an incident; {@code until} is empty if that does not expire. */
  record Acknowledged(String author, String reason, String time, String until) {}

  /** A present or future silence; its kind is "service" or "node". */
  record SilenceJson(
      String kind,
      String name,
      String author,
      String reason,
      String from,
      String until,
      boolean active) {}

  /** A contact to which messages cannot be delivered. */
  record FailureJson(String contact, String text, String since) {}

  /** The results of a test message. */
  record TestJson(String server, List<Notifications.TestResult> results) {}
}
