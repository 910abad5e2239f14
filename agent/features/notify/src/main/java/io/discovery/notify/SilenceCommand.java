package io.discovery.notify;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.FormatOption;
import io.discovery.document.WrittenTime;
import io.discovery.notify.NotifyJson.SilenceJson;
import io.discovery.notify.NotifyJson.StatusJson;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code silence}. */
@Command(
    name = "silence",
    description = {
      "Stops the notifications about a service or machine for a time. DNS is not affected.",
      "Without options: lists the silences."
    })
public final class SilenceCommand extends ApiVerb {
  @Mixin private FormatOption format;

  @Option(names = "-service", paramLabel = "<name>", description = "The service, on all machines.")
  private String service = "";

  @Option(names = "-node", paramLabel = "<name>", description = "The machine, with its instances.")
  private String node = "";

  @Option(names = "-reason", paramLabel = "<text>", description = "What is being done. Required.")
  private String reason = "";

  @Option(
      names = "-for",
      paramLabel = "<duration>",
      description = "How long it lasts. Default: 2h.")
  private String time = "2h";

  @Option(
      names = "-from",
      paramLabel = "<time>",
      description = "When it starts, such as 22:00, \"friday 22:00\" or 2h. Default: now.")
  private String from = "";

  @Option(
      names = "-author",
      paramLabel = "<name>",
      description = "Who is responsible. Default: the user who runs the command.")
  private String author = Arguments.user();

  @Option(
      names = {"-disable", "-end"},
      description = "Ends its silences, also the future ones.")
  private boolean end;

  @Override
  protected void run() {
    if (!end && (service + node + reason + from).isEmpty()) {
      list();
      return;
    }
    format.requireText();
    if (service.isEmpty() == node.isEmpty()) {
      throw usageError("Specify either -service or -node.");
    }
    String kind = node.isEmpty() ? "service" : "node";
    String name = service + node;
    String path = PercentEncoding.target("/v1/notify/silence/{}/{}", kind, name);
    if (end) {
      client().delete(path);
      println("The %s %s is no longer silenced.".formatted(kind, name));
      return;
    }
    if (reason.isBlank()) {
      throw usageError("-reason is required: say what is being done.");
    }
    String start = from.isEmpty() ? "" : start();
    client()
        .put(
            path
                + PercentEncoding.target(
                    "?reason={}&author={}&for={}&from={}",
                    reason,
                    author,
                    Arguments.duration("-for", time),
                    start));
    println(
        "The %s %s is silenced for %s from %s."
            .formatted(kind, name, time, from.isEmpty() ? "now" : start));
    warnIfUnknown(kind, name);
  }

  /** With the offset, which the server needs; a time without one is in this machine's zone. */
  private String start() {
    ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS);
    return WrittenTime.parse(from, now, WrittenTime.Direction.FUTURE)
        .map(it -> DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(it.start()))
        .orElseThrow(() -> new ApiException(WrittenTime.refusal("-from", from)));
  }

  /** A mistyped name silences nothing, but the name may also be of something that comes later. */
  private void warnIfUnknown(String kind, String name) {
    try {
      String found =
          client().get(PercentEncoding.target("/v1/catalog/{}/{}?stale", kind, name)).text();
      if (List.of("null", "[]").contains(found.strip())) {
        warn("no %s \"%s\" is registered now; check the name".formatted(kind, name));
      }
    } catch (ApiException e) {
      // The silence is in effect, also for a client that may not read the catalog.
    }
  }

  private void list() {
    List<SilenceJson> all = client().get("/v1/notify/status").as(StatusJson.class).silences();
    format.print(all, () -> print(all));
  }

  private void print(List<SilenceJson> all) {
    if (all.isEmpty()) {
      println("Nothing is silenced.");
    }
    all.forEach(each -> show(NotifyCommand.describe(each)));
  }
}
