package io.discovery.web;

import io.discovery.api.json.Json;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.FormatOption;
import io.discovery.command.Response;
import io.discovery.command.StatusText;
import io.discovery.document.text.Phrases;
import io.discovery.web.OverviewJson.ProblemReport;
import io.discovery.web.OverviewJson.ReportEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code status}: the {@link ProblemList}, by the conventions of a Nagios plugin. */
@Command(
    name = "status",
    description = {
      "Lists the problems of the datacenter, the most harmful first.",
      "Exits as a Nagios plugin does: with 2 if a service is down or there is no leader, with 1 for"
          + " any other problem, and with 3 if the health is unknown."
    },
    exitCodeOnInvalidInput = StatusCommand.UNKNOWN,
    exitCodeOnExecutionException = StatusCommand.UNKNOWN)
public final class StatusCommand extends ApiVerb {
  static final int UNKNOWN = 3;

  /** By exit status. */
  private static final List<String> WORDS = List.of("OK", "WARNING", "CRITICAL", "UNKNOWN");

  /** With the first line, the last one and the prompt, they fit a terminal of 24 lines. */
  private static final int SCREEN_LINES = 20;

  /** Characters of a detail on that screen. */
  private static final int DETAIL_LENGTH = 300;

  /**
   * Breaks at a blank if it can, so that a line with its indentation has at most 120 characters.
   */
  private static final Pattern DETAIL_LINE = Pattern.compile(".{1,107}( |$)|.{107}");

  @Mixin private FormatOption format;

  @Option(
      names = "-all",
      description = "Prints up to 100 problems with all details, instead of one screen.")
  private boolean all;

  @Option(
      names = "-timeout",
      paramLabel = "<duration>",
      description = "Time to wait for the answer. The default is 8s, within the limit of NRPE.")
  private Duration timeout = Duration.ofSeconds(8);

  @Override
  protected void run() {
    boolean json = false;
    ProblemReport report;
    try {
      json = format.isJson();
      report = read();
    } catch (ApiException e) {
      report = new ProblemReport("unknown", String.valueOf(e.getMessage()), 0, List.of());
    }
    int status =
        switch (report.status()) {
          case "passing", "maintenance" -> 0;
          case "degraded", "warning" -> 1;
          case "critical" -> 2;
          default -> UNKNOWN;
        };
    setExitStatus(status);
    if (json) {
      format.printJson(report);
    } else {
      show(StatusText.of(WORDS.get(status)), ": " + oneLine(report.headline()));
      print(report);
    }
  }

  /** A stale read also works without a leader, which the list then reports. */
  private ProblemReport read() {
    Response answer = client().withReadTimeout(timeout).send("GET", "/v1/overview?stale");
    if (answer.status() >= 500) {
      throw new ApiException(
          "The agent gets no answer from a server (%s). If it has never joined one, set retry_join. Check which servers run: discovery members"
              .formatted(answer.text().strip()));
    }
    return answer.ok().as(OverviewJson.Overview.class).report();
  }

  /** Each entry gets its summary. The lines that remain go to the details of the worst ones. */
  private void print(ProblemReport report) {
    List<ReportEntry> shown =
        all ? report.entries() : report.entries().stream().limit(SCREEN_LINES).toList();
    int spare = all ? Integer.MAX_VALUE : SCREEN_LINES - shown.size();
    for (ReportEntry each : shown) {
      line(each.status(), each.summary() + marks(each));
      List<String> details =
          new ArrayList<>(each.details().stream().flatMap(this::wrapped).toList());
      if (!each.remedy().isEmpty()) {
        details.add(each.remedy());
      }
      details.stream().limit(Math.max(0, spare)).forEach(it -> line("", it));
      spare -= details.size();
    }
    int more = report.omitted() + report.entries().size() - shown.size();
    if (more > 0 || spare < 0) {
      println(
          "Not shown: "
              + (more > 0 ? Phrases.count(more, "problem") : "some details")
              + (all ? "." : ". Use -all."));
    }
  }

  private Stream<String> wrapped(String text) {
    String shown = oneLine(all ? text : Json.beginning(text, DETAIL_LENGTH));
    return DETAIL_LINE.matcher(shown).results().map(each -> each.group().strip());
  }

  private static String marks(ReportEntry entry) {
    List<String> marks = new ArrayList<>();
    if (!entry.since().isEmpty()) {
      long age = System.currentTimeMillis() - Instant.parse(entry.since()).toEpochMilli();
      marks.add((entry.sinceExact() ? "" : "at least ") + Phrases.duration(age));
    }
    if (entry.acknowledged()) {
      marks.add("acknowledged");
    }
    if (entry.silenced()) {
      marks.add("silenced");
    }
    return marks.isEmpty() ? "" : " [" + String.join(", ", marks) + "]";
  }

  private void line(String label, String text) {
    show(StatusText.of(label).padded(12), " " + oneLine(text));
  }

  /** Nagios takes all that follows a vertical bar for performance data. */
  private static String oneLine(String text) {
    return text.replaceAll("\\s+", " ").replace('|', '/');
  }
}
