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
      List<FailureJson> failures) {}

  /** An open incident. */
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
      @Nullable Acknowledged acknowledged) {}

  /** Who has acknowledged an incident. */
  record Acknowledged(String author, String reason, String time) {}

  /** A contact to which messages cannot be delivered. */
  record FailureJson(String contact, String text, String since) {}

  /** The results of a test message. */
  record TestJson(String server, List<Notifications.TestResult> results) {}
}
