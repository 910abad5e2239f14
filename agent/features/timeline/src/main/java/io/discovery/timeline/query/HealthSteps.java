package io.discovery.timeline.query;

import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Event.Counts;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.query.TimelineJson.AvailabilityJson;
import io.discovery.timeline.query.TimelineJson.GapJson;
import io.discovery.timeline.query.TimelineJson.MarkJson;
import io.discovery.timeline.query.TimelineJson.StepJson;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Adds up how long a service was up and down, and keeps the worst moment of each step. */
final class HealthSteps {
  /** Five minutes of a day. */
  static final int USUAL = 288;

  /** More than a plot on the page can tell apart. */
  static final int MOST = 500;

  private static final int NODES_NAMED = 5;
  private static final double SECOND = 1_000;

  /** A failure is worse than a time with fewer instances of which all were healthy. */
  private static final Comparator<Counts> WORST_FIRST =
      Comparator.comparing((Counts it) -> it.healthy() > 0 && it.healthy() == it.total())
          .thenComparingInt(Counts::healthy)
          .thenComparingInt(it -> -it.total());

  private final TimeRange range;
  private final long stepMillis;
  private final @Nullable Counts[] worst;
  private final Map<Integer, Mark> marks = new TreeMap<>();
  private long up;
  private long degraded;
  private long down;

  // What was counted from the first healthy moment on.
  private long downSinceHealthy;
  private int firstHealthyStep;
  private @Nullable Counts worstSinceHealthy;

  private static final class Mark {
    final String version;
    final Set<String> nodes = new LinkedHashSet<>();
    long first = Long.MAX_VALUE;
    int runs;
    boolean failed;

    Mark(String version) {
      this.version = version;
    }

    MarkJson json() {
      return new MarkJson(
          TimelineJson.time(first), version, nodes.stream().sorted().toList(), runs, failed);
    }
  }

  HealthSteps(TimeRange range, int count) {
    this.range = range;
    stepMillis = Math.ceilDiv(range.length(), count);
    worst = new Counts[step(range.until() - 1) + 1];
  }

  private int step(long time) {
    return (int) ((time - range.since()) / stepMillis);
  }

  /** Counts the part of that time which is selected, unless the counts are unknown. */
  void add(long from, long to, @Nullable Counts counts) {
    long start = Math.max(from, range.since());
    long end = Math.min(to, range.until());
    if (counts == null || start >= end) {
      return;
    }
    if (counts.healthy() == 0) {
      down += end - start;
    } else {
      up += end - start;
      degraded += counts.healthy() < counts.total() ? end - start : 0;
    }
    int last = step(end - 1);
    for (int i = step(start); i <= last; i++) {
      Counts known = worst[i];
      if (known == null || WORST_FIRST.compare(counts, known) < 0) {
        worst[i] = counts;
      }
    }
  }

  /** Notes that the service has become healthy. Only later time must have been counted. */
  void firstHealthy(long time) {
    downSinceHealthy = down;
    firstHealthyStep = step(Math.clamp(time, range.since(), range.until() - 1));
    worstSinceHealthy = worst[firstHealthyStep];
  }

  /** Makes the time before the last {@link #firstHealthy} unknown. */
  void forgetBeforeFirstHealthy() {
    down = downSinceHealthy;
    Arrays.fill(worst, 0, firstHealthyStep, null);
    worst[firstHealthyStep] = worstSinceHealthy;
  }

  /** Takes the runs of Puppet, the newest first. */
  void mark(Event run) {
    long began = Math.max(LastChange.began(run), range.since());
    if (run.millis() < range.since() || began >= range.until()) {
      return;
    }
    Mark mark = marks.computeIfAbsent(step(began), _ -> new Mark(run.version()));
    mark.first = Math.min(mark.first, began);
    mark.runs += run.count();
    mark.failed |= run.kind() == EventKind.PUPPET_FAILED;
    if (mark.nodes.size() < NODES_NAMED && !run.node().isEmpty()) {
      mark.nodes.add(run.node());
    }
  }

  AvailabilityJson json(String service, List<GapJson> gaps) {
    long known = up + down;
    return new AvailabilityJson(
        service,
        TimelineJson.time(range.since()),
        TimelineJson.time(range.until()),
        // Rounded down, so that only a service without an outage has 100.
        known == 0 ? null : Math.floorDiv(up * 100_000, known) / 1_000.0,
        up / SECOND,
        degraded / SECOND,
        down / SECOND,
        (range.length() - known) / SECOND,
        stepMillis / SECOND,
        IntStream.range(0, worst.length).mapToObj(this::stepJson).toList(),
        marks.values().stream().map(Mark::json).toList(),
        gaps);
  }

  private StepJson stepJson(int step) {
    String time = TimelineJson.time(range.since() + step * stepMillis);
    Counts counts = worst[step];
    return counts == null
        ? new StepJson(time, null, 0)
        : new StepJson(time, counts.healthy(), counts.total());
  }
}
