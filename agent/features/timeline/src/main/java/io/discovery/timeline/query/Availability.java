package io.discovery.timeline.query;

import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Event.Counts;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.EventKind.Group;
import io.discovery.timeline.core.EventVisibility;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.core.Selection;
import io.discovery.timeline.query.TimelineJson.AvailabilityJson;
import io.discovery.timeline.query.TimelineJson.GapJson;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Follows the counts of a service's instances back from the present. An event tells them until the
 * next gap, and since the previous one. Used once.
 */
final class Availability {
  /** The gaps at both ends of the timeline grow while it is read, usually by less than this, ms. */
  private static final long DRIFT = 2_000;

  private final String service;
  private final TimeRange range;
  private final HealthSteps steps;
  private final EventVisibility visibility;
  private final List<Gap> gaps;

  /** Number of the gaps that begin before {@link #reached}. */
  private int gapsLeft;

  /** All later time has been counted. */
  private long reached;

  /** The counts just before that time, if they are known. */
  private @Nullable Counts later;

  /** Where the oldest summary so far begins. The order of events within it is lost. */
  private long summarizedFrom = Long.MAX_VALUE;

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
    source.scan(selection(range.since(), Long.MAX_VALUE), this::add);
    if (needsEarlierEvent()) {
      source.scan(selection(0, range.since() - 1), this::add);
    }
    // Without an earlier event, a service without instances did not exist yet.
    later = later == null || later.total() == 0 ? null : later;
    goBackTo(range.since(), null);
    return steps.json(service, GapJson.within(range, gaps));
  }

  private Selection selection(long from, long to) {
    return new Selection(from, to, service, "", true, Selection.Detail.COUNTS);
  }

  private boolean needsEarlierEvent() {
    return later == null
        || later.total() == 0
        || gaps.stream().anyMatch(it -> it.fromMillis() < reached && it.toMillis() > range.since());
  }

  private static boolean isPuppetChange(Event event) {
    return event.kind() == EventKind.PUPPET_CHANGED || event.kind() == EventKind.PUPPET_FAILED;
  }

  private boolean add(Event event) {
    if (event.kind().group() == Group.INSTANCE) {
      goBackTo(event.millis(), event.services().isEmpty() ? null : event.after());
      if (event.count() > 1) {
        summarizedFrom = Math.min(summarizedFrom, event.firstMillis());
        reached = Math.min(reached, summarizedFrom);
      }
      later = event.millis() < summarizedFrom ? event.before() : null;
    } else if (isPuppetChange(event) && !event.services().isEmpty()) {
      Optional.ofNullable(visibility.of(event)).ifPresent(steps::mark);
    }
    return reached > range.since() || event.millis() >= range.since();
  }

  /**
   * @param earlier the counts just after that time, if they are known
   */
  private void goBackTo(long time, @Nullable Counts earlier) {
    if (time >= reached) {
      return;
    }
    while (gapsLeft > 0 && gaps.get(gapsLeft - 1).fromMillis() >= reached) {
      gapsLeft--;
    }
    int first = gapsLeft;
    while (first > 0 && gaps.get(first - 1).toMillis() > time) {
      first--;
    }
    if (first == gapsLeft) {
      steps.add(time, reached, earlier == null ? later : earlier);
    } else {
      steps.add(gaps.get(gapsLeft - 1).toMillis(), reached, later);
      steps.add(time, gaps.get(first).fromMillis(), earlier);
    }
    reached = time;
  }
}
