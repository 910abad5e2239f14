package io.discovery.timeline.query;

import static io.discovery.timeline.query.RecordedEvents.puppet;
import static io.discovery.timeline.query.RecordedEvents.web;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acl.Permissions;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Event.Counts;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.EventVisibility;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.query.TimelineJson.AvailabilityJson;
import io.discovery.timeline.query.TimelineJson.MarkJson;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The minutes 100 to 200 in ten steps, asked in minute 300. */
class AvailabilityTest {
  private static final Counts HEALTHY = new Counts(2, 2, 2);
  private static final Counts DOWN = new Counts(0, 0, 2);
  private static final Counts NONE = new Counts(0, 0, 0);

  private final RecordedEvents events = new RecordedEvents(1_800_000_000_000L);

  private AvailabilityJson check(@Nullable Counts present, String steps, @Nullable Double percent) {
    TimeRange range = new TimeRange(events.at(100), events.at(200));
    EventVisibility all = new EventVisibility(Permissions.BuiltIn.ALL, /* keyList= */ false, "");
    AvailabilityJson found =
        new Availability.Question("WEB", range, 10, all, present)
            .answer(new Reading(events.source(), events.at(300), () -> false));
    assertEquals(
        steps,
        found.steps().stream()
            .map(it -> Objects.toString(it.healthy(), "?"))
            .collect(Collectors.joining()));
    assertEquals(percent, found.percent());
    assertEquals(6_000, found.upSeconds() + found.downSeconds() + found.unknownSeconds());
    return found;
  }

  private Gap gap(int from, int to) {
    return new Gap(events.at(from), events.at(to));
  }

  @Test
  void aServiceWithoutEventsWasAsItIsNowSinceTheLastGap() {
    check(HEALTHY, "2222222222", 100.0);
    check(new Counts(0, 0, 2), "0000000000", 0.0);
    check(NONE, "??????????", null);
    check(null, "??????????", null);
    events.gaps.add(gap(120, 130));
    check(HEALTHY, "???2222222", 100.0);
  }

  @Test
  void aStepShowsItsWorstMomentAndPuppetsRuns() {
    events.add(121, web("a", 2, 1));
    events.add(122, puppet("a", "v2"));
    events.add(123, puppet("b", "v2"));
    events.add(135, web("b", 1, 0));
    events.add(136, web("b", 0, 2));
    events.add(250, web("b", 2, 0));
    AvailabilityJson found = check(new Counts(0, 0, 2), "2210222222", 99.0);
    assertEquals(14 * 60, found.degradedSeconds());
    assertEquals(
        List.of(new MarkJson(TimelineJson.time(events.at(117)), "v2", List.of("a", "b"), 2, false)),
        found.marks());
  }

  @Test
  void gapsAndTheTimeBetweenThemAreUnknown() {
    events.add(50, web("a", 1, 0));
    events.gaps.addAll(List.of(gap(120, 130), gap(150, 160)));
    check(HEALTHY, "00????2222", 66.666);
  }

  @Test
  void aTimeWithoutALeaderIsUnknown_butNotTheTimeAroundIt() {
    events.gaps.add(new Gap(events.at(120), events.at(130), true));
    events.gaps.add(new Gap(events.at(150), events.at(160), true));
    check(HEALTHY, "22?22?2222", 100.0);
    events.gaps.add(gap(170, 180));
    events.add(50, web("a", 1, 0));
    check(HEALTHY, "00?00?0?22", 28.571);
  }

  @Test
  void aFileThatTurnsOutToBeDamagedIsAGap() {
    events.add(110, web("a", 1, 2));
    events.damaged.add(gap(150, 170));
    assertEquals(1, check(HEALTHY, "12222??222", 100.0).gaps().size());
  }

  @Test
  void theTimeOfASummaryIsUnknownEvenIfItHasOtherEvents() {
    events.add(110, web("a", 2, 1));
    events.add(140, web("a", 1, 2));
    events.add(160, web("b", 1, 2).repeated(40, events.at(130)));
    check(HEALTHY, "211???2222", 100.0);
  }

  @Test
  void aServiceWithoutInstancesIsDownOnlyAfterItsFirstOne() {
    events.add(150, web("a", 0, 2).counts(NONE, HEALTHY));
    events.add(190, web("a", 2, 0).counts(HEALTHY, NONE));
    check(NONE, "?????22220", 80.0);
  }

  private void register(int minute) {
    events.add(minute, Event.of(EventKind.INSTANCE_ADDED).service("web").counts(NONE, DOWN));
  }

  @Test
  void aNewServiceCountsFromItsFirstHealthyMoment() {
    register(121);
    check(DOWN, "??00000000", 0.0);
    events.add(136, web("a", 0, 2));
    check(HEALTHY, "???2222222", 100.0);
    events.add(160, web("a", 2, 0));
    events.add(176, web("a", 0, 2));
    check(HEALTHY, "???2220022", 75.0);
  }

  @Test
  void theStartOfAServiceMayExceedTheSelectedTime() {
    register(20);
    events.add(50, puppet("a", "v1"));
    events.add(60, web("b", 0, 0));
    events.add(250, web("a", 0, 2));
    check(HEALTHY, "??????????", null);
  }

  @Test
  void aServiceThatMayHaveBeenHealthyInAGapIsNotNew() {
    register(20);
    events.add(150, web("a", 0, 2));
    check(HEALTHY, "?????22222", 100.0);
    events.gaps.add(gap(30, 40));
    check(HEALTHY, "0000022222", 50.0);
  }

  @Test
  void aServiceThatIsRegisteredAgainIsNotNew() {
    events.add(10, web("a", 0, 2).counts(NONE, HEALTHY));
    events.add(20, web("a", 2, 0).counts(HEALTHY, NONE));
    register(120);
    events.add(150, web("a", 0, 2));
    check(HEALTHY, "0000022222", 50.0);
  }

  @Test
  void timesAreWrittenLikeInstants() {
    for (long millis : List.of(-1L, 0L, 10L, 1_000L, 60_000L, events.at(1) + 123)) {
      assertEquals(Instant.ofEpochMilli(millis).toString(), TimelineJson.time(millis));
    }
  }

  @Test
  void aClockThatStepsBackCountsNoTimeTwice() {
    events.add(160, web("a", 2, 1));
    events.add(150, web("b", 1, 0));
    check(null, "2222200000", 50.0);
  }
}
