package io.discovery.timeline.query;

import io.discovery.command.StatusText;
import io.discovery.timeline.query.TimelineJson.AvailabilityJson;
import io.discovery.timeline.query.TimelineJson.EventJson;
import io.discovery.timeline.query.TimelineJson.GapJson;
import io.discovery.timeline.query.TimelineJson.MarkJson;
import io.discovery.timeline.query.TimelineJson.PageJson;
import io.discovery.timeline.query.TimelineJson.StepJson;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the answers of the timeline for people, the oldest event first.
 *
 * @param all whether long lists are printed whole
 */
record TimelinePrinter(Lines out, ZoneId zone, boolean all) {
  /** Columns of the plot: 20 minutes of a day. */
  static final int STEPS = 72;

  private static final int DETAILS_SHOWN = 5;
  private static final int MARKS_SHOWN = 10;
  private static final int KIND_WIDTH = 10;
  private static final String INDENT = " ".repeat("00:00:00  ".length() + KIND_WIDTH);
  private static final DateTimeFormatter DAY = pattern("uuuu-MM-dd");
  private static final DateTimeFormatter CLOCK = pattern("HH:mm:ss");
  private static final DateTimeFormatter MOMENT = pattern("uuuu-MM-dd HH:mm:ss");

  /** With the offset, so that the hour which repeats in autumn gets another heading. */
  private static final DateTimeFormatter HEADING = pattern("EEE uuuu-MM-dd '(UTC'xxx')'");

  /** Prints the parts as one line. */
  interface Lines {
    void show(Object... parts);
  }

  private record Row(String time, StatusText kind, String text, List<String> details) {}

  private static DateTimeFormatter pattern(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ROOT);
  }

  void print(PageJson page) {
    String heading = "";
    for (Row row : rows(page)) {
      if (!heading.equals(local(HEADING, row.time()))) {
        heading = local(HEADING, row.time());
        out.show(heading);
      }
      out.show(local(CLOCK, row.time()), "  ", row.kind().padded(KIND_WIDTH), row.text());
      int size = row.details().size();
      int shown = all || size <= DETAILS_SHOWN + 1 ? size : DETAILS_SHOWN;
      row.details().subList(0, shown).forEach(each -> out.show(INDENT, "  ", each));
      if (shown < size) {
        out.show(INDENT, "  and " + (size - shown) + " more; -all shows them");
      }
    }
    if (page.events().isEmpty() && !page.hidden().isEmpty()) {
      out.show("You may read no such event " + span(page.since(), page.until()) + ".");
    } else if (page.events().isEmpty()) {
      out.show(
          "No such event is recorded "
              + span(page.since(), page.until())
              + ". Check the names, or look further back with -since.");
    } else if (!page.next().isEmpty()) {
      out.show("Earlier events are left out. Select fewer, or raise -limit.");
    }
    if (!all && page.events().stream().anyMatch(each -> each.count() > 1)) {
      out.show("Repetitions are folded; -all lists them.");
    }
    if (!page.hidden().isEmpty()) {
      out.show(page.hidden());
    }
    page.notes().forEach(out::show);
  }

  /** A gap stands at its end, so that the time before the timeline needs no day of its own. */
  private List<Row> rows(PageJson page) {
    Deque<GapJson> gaps = new ArrayDeque<>(page.gaps());
    List<Row> rows = new ArrayList<>();
    for (EventJson event : page.events().reversed()) {
      Instant time = Instant.parse(event.time());
      while (!gaps.isEmpty() && !Instant.parse(gaps.getFirst().until()).isAfter(time)) {
        GapJson gap = gaps.removeFirst();
        if (!rows.isEmpty() || page.next().isEmpty()) {
          rows.add(row(gap));
        }
      }
      String repeats =
          event.count() == 1
              ? ""
              : " [" + event.count() + " times since " + beside(event.first(), event.time()) + "]";
      StatusText kind = StatusText.of(event.status(), event.kind());
      rows.add(new Row(event.time(), kind, event.summary() + repeats, event.details()));
    }
    gaps.forEach(gap -> rows.add(row(gap)));
    return rows;
  }

  private Row row(GapJson gap) {
    String text = "no record since " + beside(gap.from(), gap.until()) + ": " + gap.reason();
    return new Row(gap.until(), StatusText.warning("GAP"), text, List.of());
  }

  void print(AvailabilityJson of) {
    String span = span(of.since(), of.until());
    Double percent = of.percent();
    if (percent == null) {
      out.show("The availability of " + of.service() + " " + span + " is unknown.");
      out.show("No instance is recorded for that time. Check the name, or select another time.");
      return;
    }
    out.show(
        "%s was available for %s %% of the %stime %s."
            .formatted(
                of.service(),
                BigDecimal.valueOf(percent).stripTrailingZeros().toPlainString(),
                of.unknownSeconds() > 0 ? "known " : "",
                span));
    out.show(
        "  up       " + length(of.upSeconds()),
        of.degradedSeconds() > 0
            ? ", of which " + length(of.degradedSeconds()) + " without some instances"
            : "");
    out.show("  down     " + length(of.downSeconds()));
    out.show("  unknown  " + length(of.unknownSeconds()));
    plot(of);
    List<MarkJson> marks = of.marks();
    int omitted = all ? 0 : Math.max(0, marks.size() - MARKS_SHOWN);
    if (!marks.isEmpty()) {
      out.show("");
      out.show(omitted == 0 ? "Puppet's changes:" : "Puppet's last changes; -all shows all:");
      marks.stream().skip(omitted).forEach(this::print);
    }
  }

  private void print(MarkJson mark) {
    out.show(
        "  " + local(MOMENT, mark.time()) + "  " + mark.version(),
        "  " + mark.runs() + (mark.runs() == 1 ? " run (" : " runs ("),
        String.join(", ", mark.nodes()) + ")",
        mark.failed() ? StatusText.bad(" with failures") : "");
  }

  private void plot(AvailabilityJson of) {
    out.show("");
    out.show(
        Stream.concat(Stream.of("healthy "), of.steps().stream().map(TimelinePrinter::cell))
            .toArray());
    if (!of.marks().isEmpty()) {
      StringBuilder line = new StringBuilder(" ".repeat(of.steps().size()));
      for (MarkJson mark : of.marks()) {
        Duration offset = Duration.between(Instant.parse(of.since()), Instant.parse(mark.time()));
        line.setCharAt((int) (offset.toMillis() / Math.round(of.stepSeconds() * 1_000)), '^');
      }
      out.show("Puppet  " + line.toString().stripTrailing());
    }
    out.show(
        "        # all   + some   _ none   ? unknown   one column: " + length(of.stepSeconds()));
  }

  private static Object cell(StepJson step) {
    Integer healthy = step.healthy();
    if (healthy == null) {
      return "?";
    }
    if (healthy == 0) {
      return StatusText.bad("_");
    }
    return healthy < step.total() ? StatusText.warning("+") : StatusText.good("#");
  }

  /** Such as {@code 6d 23h 12s}. */
  private static String length(double seconds) {
    Duration time = Duration.ofSeconds(Math.round(seconds));
    String text =
        Stream.of(
                time.toDays() + "d",
                time.toHoursPart() + "h",
                time.toMinutesPart() + "m",
                time.toSecondsPart() + "s")
            .filter(part -> part.charAt(0) != '0')
            .collect(Collectors.joining(" "));
    return !text.isEmpty() ? text : seconds > 0 ? "under 1s" : "0s";
  }

  private String span(String since, String until) {
    return "from " + local(MOMENT, since) + " to " + beside(until, since);
  }

  /** Without the day if it is that of the other time. */
  private String beside(String time, String other) {
    return local(local(DAY, time).equals(local(DAY, other)) ? CLOCK : MOMENT, time);
  }

  private String local(DateTimeFormatter form, String time) {
    return form.format(Instant.parse(time).atZone(zone));
  }
}
