package io.discovery.notify;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiVerb;
import io.discovery.command.JsonValues;
import io.discovery.command.TerminalText;
import io.discovery.document.Value;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code notify}. */
@Command(
    name = "notify",
    description = {
      "Lists the open incidents, and the contacts that notifications do not reach.",
      "The exit status is 1 if there is such a contact, or if notifications are off."
    })
public final class NotifyCommand extends ApiVerb {
  /** Several contacts may each take a minute to fail. */
  private static final Duration TEST_TIMEOUT = Duration.ofMinutes(10);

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
    if (test) {
      test(out());
      return;
    }
    if (!contacts.isEmpty()) {
      throw usageError("Contacts need -test.");
    }
    Value status = client().get("/v1/notify/status").json();
    boolean configured = JsonValues.text(status, "Configured").equals("true");
    if (!configured) {
      println(
          "Notifications are off on "
              + JsonValues.text(status, "Server")
              + ": set notify on all servers.");
    } else if (JsonValues.items(JsonValues.member(status, "Incidents")).isEmpty()) {
      println("No incident is open.");
    }
    print(status, out());
    failIf(!configured || !JsonValues.items(JsonValues.member(status, "Failures")).isEmpty());
  }

  /** Prints the incidents and failed deliveries of a status. */
  public static void print(Value status, PrintWriter out) {
    for (Value each : JsonValues.items(JsonValues.member(status, "Incidents"))) {
      String contacts =
          JsonValues.items(JsonValues.member(each, "Contacts")).stream()
              .map(JsonValues::text)
              .collect(Collectors.joining(", "));
      line(
          out,
          "incident",
          JsonValues.text(each, "Summary") + "; since " + JsonValues.text(each, "Since"));
      line(
          out,
          "message",
          contacts.isEmpty()
              ? "none, because it has no contacts"
              : JsonValues.text(each, "Notified") + " for " + contacts);
      if (JsonValues.member(each, "Acknowledged") instanceof Value.Obj given) {
        line(
            out,
            "ack",
            "by %s at %s: %s"
                .formatted(
                    JsonValues.text(given, "Author"),
                    JsonValues.text(given, "Time"),
                    JsonValues.text(given, "Reason")));
      }
    }
    for (Value each : JsonValues.items(JsonValues.member(status, "Failures"))) {
      line(
          out,
          "problem",
          "notifications do not reach %s since %s: %s"
              .formatted(
                  JsonValues.text(each, "Contact"),
                  JsonValues.text(each, "Since"),
                  JsonValues.text(each, "Text")));
    }
  }

  private static void line(PrintWriter out, String label, String text) {
    out.println("  " + label + " ".repeat(9 - label.length()) + TerminalText.of(text));
  }

  private void test(PrintWriter out) {
    String query =
        contacts.stream()
            .map(each -> "contact=" + ApiClient.encode(each))
            .collect(Collectors.joining("&"));
    Value answer = client().withReadTimeout(TEST_TIMEOUT).put("/v1/notify/test?" + query).json();

    boolean all = true;
    for (Value each : JsonValues.items(JsonValues.member(answer, "Results"))) {
      JsonValues.items(JsonValues.member(each, "Dialogue"))
          .forEach(line -> out.println(TerminalText.of(JsonValues.text(line))));
      String failure = JsonValues.text(each, "Failure");
      all &= failure.isEmpty();
      out.println(
          TerminalText.of(
              "%s: %s from %s%s"
                  .formatted(
                      JsonValues.text(each, "Contact"),
                      failure.isEmpty() ? "delivered" : "NOT delivered",
                      JsonValues.text(answer, "Server"),
                      failure.isEmpty() ? "" : ": " + failure)));
    }
    failIf(!all);
  }
}
