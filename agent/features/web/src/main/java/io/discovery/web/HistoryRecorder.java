package io.discovery.web;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Topic;
import io.vertx.core.Context;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The recent past as one server has seen it: when checks changed their status, and its activity by
 * minute. It is kept in memory only. Belongs to one event loop.
 */
final class HistoryRecorder {
  /** Intervals that are kept: six hours, 20 KiB. */
  static final int MAX_INTERVALS = 360;

  private static final long INTERVAL_MILLIS = 60_000;

  /** Changes within this time, ms, are compared together, however many writes there are. */
  private static final long COMPARE_MILLIS = 1_000;

  /** The counters at one time. */
  private record Sample(long millis, long index, long http, long dns, long changes) {}

  private final CatalogAccess catalog;
  private final LongSupplier clock;
  private final LongSupplier httpReads;
  private final LongSupplier dnsAnswers;
  private final HealthTimeline timeline = new HealthTimeline();
  private final Deque<Sample> samples = new ArrayDeque<>();

  /**
   * @param clock ms since the epoch
   */
  HistoryRecorder(
      CatalogAccess catalog, LongSupplier clock, LongSupplier httpReads, LongSupplier dnsAnswers) {
    this.catalog = catalog;
    this.clock = clock;
    this.httpReads = httpReads;
    this.dnsAnswers = dnsAnswers;
  }

  /** Records from now on, also while no client asks. */
  void start(Context loop) {
    loop.owner().setPeriodic(INTERVAL_MILLIS, _ -> sample());
    follow(loop);
  }

  private void follow(Context loop) {
    Topic checks = new Topic.Checks();
    long seen = catalog.published().snapshot().indexOf(checks);
    var _ = timeline();
    Runnable later = () -> loop.owner().setTimer(COMPARE_MILLIS, _ -> follow(loop));
    var _ = catalog.watch(checks, seen, () -> loop.runOnContext(_ -> later.run()));
  }

  /** The timeline up to the published state. */
  HealthTimeline timeline() {
    PublishedState published = catalog.published();
    // A server that replays its log would take old changes for new ones.
    if (!samples.isEmpty() || published.knownLeader()) {
      timeline.observe(clock.getAsLong(), published.snapshot().registry(), catalog.wallTimes());
      if (samples.isEmpty()) {
        samples.add(current());
      }
    }
    return timeline;
  }

  /** Ends an interval. */
  void sample() {
    boolean begun = !samples.isEmpty();
    var _ = timeline();
    if (begun) {
      samples.add(current());
    }
    if (samples.size() > MAX_INTERVALS) {
      samples.removeFirst();
    }
  }

  private Sample current() {
    return new Sample(
        clock.getAsLong(),
        catalog.published().snapshot().index(),
        httpReads.getAsLong(),
        dnsAnswers.getAsLong(),
        timeline.changes());
  }

  /** What has happened between two samples. */
  record Interval(
      String start, String end, long writes, long httpReads, long dnsAnswers, long healthChanges) {}

  /** The intervals so far; the last one has not ended yet. */
  List<Interval> activity() {
    var _ = timeline();
    List<Sample> all = new ArrayList<>(samples);
    all.add(current());
    List<Interval> intervals = new ArrayList<>();
    for (int i = 1; i < all.size(); i++) {
      Sample from = all.get(i - 1);
      Sample to = all.get(i);
      intervals.add(
          new Interval(
              Instant.ofEpochMilli(from.millis).toString(),
              Instant.ofEpochMilli(to.millis).toString(),
              to.index - from.index,
              to.http - from.http,
              to.dns - from.dns,
              to.changes - from.changes));
    }
    return intervals;
  }
}
