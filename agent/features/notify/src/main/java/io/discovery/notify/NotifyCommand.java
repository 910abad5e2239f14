package io.discovery.notify;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiVerb;
import io.discovery.command.FormatOption;
import io.discovery.command.StatusText;
import io.discovery.notify.NotifyJson.Acknowledged;
import io.discovery.notify.NotifyJson.FailureJson;
import io.discovery.notify.NotifyJson.IncidentJson;
import io.discovery.notify.NotifyJson.SilenceJson;
import io.discovery.notify.NotifyJson.StatusJson;
import io.discovery.notify.NotifyJson.TestJson;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code notify}. */
@Command(
    name = "notify",
    description = {
      "Lists the open incidents, the silences, and the contacts that cannot be notified.",
      "Exits with 1 if a contact cannot be notified, or if notifications are off."
    })
public final class NotifyCommand extends ApiVerb {
  /** Several contacts may each take a minute to fail. */
  private static final Duration TEST_TIMEOUT = Duration.ofMinutes(10);

  @Mixin private FormatOption format;

  @Option(
      names = "-test",
      description = "Sends a test message from a server, and prints what the receivers answer.")
  private boolean test;

  @Parameters(
      paramLabel = "CONTACT",
      description = "With -test: mail addresses and channels. Default: notify.contacts.")
  private List<String> contacts = new ArrayList<>();

  @Override
  protected void run() {
    format.requireKnown();
    if (test) {
      test();
      return;
    }
    if (!contacts.isEmpty()) {
      throw usageError("Contacts can be specified only with -test.");
    }
    StatusJson status = client().get("/v1/notify/status").as(StatusJson.class);
    format.print(status, () -> list(status));
    failIf(!status.configured() || !status.failures().isEmpty());
  }

  private void list(StatusJson status) {
    if (!status.configured()) {
      println(
          "Notifications are off on "
              + status.server()
              + ". To turn them on, set \"notify\" in the configuration of all servers.");
    } else if (status.incidents().isEmpty()) {
      println("No incident is open.");
    }
    print(status, out());
  }

  /** Prints the incidents, silences and failed deliveries of a status. */
  public static void print(StatusJson status, PrintWriter out) {
    for (IncidentJson each : status.incidents()) {
      line(
          out,
          "incident",
          each.summary() + "; since " + each.since() + (each.silenced() ? "; silenced" : ""));
      line(out, "message", lastMessage(each));
      Acknowledged given = each.acknowledged();
      if (given != null) {
        String until = given.until().isEmpty() ? "" : " until " + given.until();
        line(
            out,
            "ack",
            "by %s at %s%s: %s".formatted(given.author(), given.time(), until, given.reason()));
      }
    }
    status.silences().forEach(each -> line(out, "silence", describe(each)));
    for (FailureJson each : status.failures()) {
      line(
          out,
          "problem",
          "notifications do not reach %s (failing since %s): %s"
              .formatted(each.contact(), each.since(), each.text()));
    }
  }

  private static String lastMessage(IncidentJson of) {
    if (of.contacts().isEmpty()) {
      return "not sent, because the incident has no contacts";
    }
    List<String> reached =
        of.contacts().stream().filter(each -> !of.undelivered().contains(each)).toList();
    return of.notified()
        + (reached.isEmpty() ? "" : " for " + String.join(", ", reached))
        + (of.undelivered().isEmpty()
            ? ""
            : "; NOT delivered to " + String.join(", ", of.undelivered()))
        + (of.message().isEmpty() || of.message().equals(of.summary())
            ? ""
            : "; it said: " + of.message());
  }

  static String describe(SilenceJson of) {
    return "%s %s%s until %s, by %s: %s"
        .formatted(
            of.kind(),
            of.name(),
            of.active() ? "" : " from " + of.from(),
            of.until(),
            of.author(),
            of.reason());
  }

  private static void line(PrintWriter out, String label, String text) {
    StatusText status = label.equals("incident") ? StatusText.bad(label) : StatusText.of(label);
    out.println(StatusText.join(out, "  ", status.padded(9), text));
  }

  private void test() {
    String query =
        contacts.stream()
            .map(each -> "contact=" + PercentEncoding.encode(each))
            .collect(Collectors.joining("&"));
    TestJson answer =
        client().withReadTimeout(TEST_TIMEOUT).put("/v1/notify/test?" + query).as(TestJson.class);
    format.print(answer, () -> printResults(answer));
    failIf(answer.results().stream().anyMatch(each -> !each.failure().isEmpty()));
  }

  private void printResults(TestJson answer) {
    for (Notifications.TestResult each : answer.results()) {
      each.dialogue().forEach(this::show);
      String from = "delivered from " + answer.server();
      show(
          each.contact()
              + (each.failure().isEmpty() ? ": " + from : ": NOT " + from + ": " + each.failure()));
    }
  }
}
