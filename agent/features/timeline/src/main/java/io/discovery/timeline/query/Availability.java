package io.discovery.timeline.query;

import io.discovery.timeline.core.CountsReader;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Event.Counts;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.EventKind.Group;
import io.discovery.timeline.core.EventVisibility;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.core.Selection;
import io.discovery.timeline.query.TimelineJson.AvailabilityJson;
import io.discovery.timeline.query.TimelineJson.GapJson;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Follows the counts of a service's instances back from the present. An event tells them until the
 * next gap that lacks entries, and since the previous one. Used once.
 */
final class Availability implements CountsReader {
  /** The gaps at both ends of the timeline grow while it is read, usually by less than this, ms. */
  private static final long DRIFT = 2_000;

  private final String service;
  private final TimeRange range;
  private final HealthSteps steps;
  private final EventVisibility visibility;
  private final List<Gap> gaps;

  /** Number of the gaps that begin before {@link #reached}. */
  private int gapsLeft;

  /** None of them ends later. */
  private long gapEnd = Long.MAX_VALUE;

  /** All later time has been counted. */
  private long reached;

  /** The counts just before that time, if they are known. */
  private @Nullable Counts later;

  /** Where the oldest summary so far begins. The order of events within it is lost. */
  private long summarizedFrom = Long.MAX_VALUE;

  /** The oldest time so far at which the service has become healthy, or may have. */
  private long firstHealthy = Long.MIN_VALUE;

  /**
   * @param present the counts now; null if the timeline may lack their last change
   */
  record Question(
      String service,
      TimeRange range,
      int steps,
      EventVisibility visibility,
      @Nullable Counts present) {
    /** Blocks. */
    AvailabilityJson answer(Reading source) {
      List<Gap> known = source.gaps();
      AvailabilityJson answer = new Availability(this, source).read(source);
      List<Gap> found = source.gaps();
      boolean damaged = found.size() != known.size() || length(found) - length(known) > DRIFT;
      return damaged ? new Availability(this, source).read(source) : answer;
    }

    private static long length(List<Gap> gaps) {
      return gaps.stream().mapToLong(gap -> gap.toMillis() - gap.fromMillis()).sum();
    }
  }

  private Availability(Question question, Reading source) {
    service = question.service();
    range = question.range();
    visibility = question.visibility();
    steps = new HealthSteps(range, question.steps());
    gaps = source.gaps();
    gapsLeft = gaps.size();
    reached = source.now();
    later = question.present();
  }

  private AvailabilityJson read(Reading source) {
    // Also after now: the leader's clock may be ahead, and the present includes those events.
    source.scan(selection(range.since(), Long.MAX_VALUE), this);
    if (needsEarlierEvent()) {
      source.scan(selection(0, range.since() - 1), this);
    }
    // Without an earlier event, a service without instances did not exist yet.
    if (later != null && later.total() == 0) {
      later = null;
      // In a gap, it may have been healthy.
      if (firstHealthy > range.since() && !hasGap(reached, firstHealthy)) {
        steps.forgetBeforeFirstHealthy();
      }
    }
    goBackTo(range.since(), null);
    return steps.json(service, GapJson.within(range, gaps));
  }

  private Selection selection(long from, long to) {
    Set<EventKind> kinds = EnumSet.allOf(EventKind.class);
    kinds.removeIf(each -> each.group() != Group.INSTANCE && !isPuppetChange(each));
    return new Selection(from, to, service, "", true, kinds);
  }

  private boolean needsEarlierEvent() {
    return later == null || later.total() == 0 || mayBeStarting() || hasGap(range.since(), reached);
  }

  /** Whether only earlier events can tell an outage from the start of a new service. */
  private boolean mayBeStarting() {
    return firstHealthy > range.since() && later != null && later.healthy() == 0;
  }

  private boolean hasGap(long from, long to) {
    return gaps.stream().anyMatch(it -> it.fromMillis() < to && it.toMillis() > from);
  }

  private static boolean isPuppetChange(EventKind kind) {
    return kind == EventKind.PUPPET_CHANGED || kind == EventKind.PUPPET_FAILED;
  }

  @Override
  public boolean test(Event event) {
    if (isPuppetChange(event.kind())) {
      if (!event.services().isEmpty()) {
        Optional.ofNullable(visibility.of(event)).ifPresent(steps::mark);
      }
    } else if (event.count() > 1) {
      goBackTo(event.millis(), event.services().isEmpty() ? null : event.after());
      summarizedFrom = Math.min(summarizedFrom, event.firstMillis());
      reached = Math.min(reached, summarizedFrom);
      later = null;
      becameHealthy();
    } else {
      return counts(event.millis(), event.before(), event.after());
    }
    return needsEventsBefore(event.millis());
  }

  @Override
  public boolean counts(long millis, @Nullable Counts before, @Nullable Counts after) {
    goBackTo(millis, after);
    later = millis < summarizedFrom ? before : null;
    if (before == null || after == null || (before.healthy() == 0 && after.healthy() > 0)) {
      becameHealthy();
    }
    return needsEventsBefore(millis);
  }

  private void becameHealthy() {
    firstHealthy = reached;
    steps.firstHealthy(reached);
  }

  private boolean needsEventsBefore(long millis) {
    return reached > range.since() || millis >= range.since() || mayBeStarting();
  }

  /**
   * @param earlier the counts just after that time, if they are known
   */
  private void goBackTo(long time, @Nullable Counts earlier) {
    if (time >= reached) {
      return;
    }
    if (time >= gapEnd) {
      steps.add(time, reached, earlier == null ? later : earlier);
    } else {
      goBackAmongGaps(time, earlier);
    }
    reached = time;
  }

  private void goBackAmongGaps(long time, @Nullable Counts earlier) {
    while (gapsLeft > 0 && gaps.get(gapsLeft - 1).fromMillis() >= reached) {
      gapsLeft--;
    }
    gapEnd = gapsLeft == 0 ? Long.MIN_VALUE : gaps.get(gapsLeft - 1).toMillis();
    int first = gapsLeft;
    while (first > 0 && gaps.get(first - 1).toMillis() > time) {
      first--;
    }
    List<Gap> between = gaps.subList(first, gapsLeft);
    long losses = between.stream().filter(each -> !each.hasAllEntries()).count();
    Counts counts = losses == 0 && earlier != null ? earlier : later;
    long end = reached;
    for (Gap each : between.reversed()) {
      steps.add(each.toMillis(), end, counts);
      end = each.fromMillis();
      if (!each.hasAllEntries()) {
        losses--;
        counts = losses == 0 ? earlier : null;
      }
    }
    steps.add(time, end, counts);
  }
}
