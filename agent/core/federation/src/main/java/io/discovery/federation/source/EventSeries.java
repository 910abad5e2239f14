package io.discovery.federation.source;

/** Events that follow each other closely. Its owner synchronizes. */
final class EventSeries {
  private final int minCount;
  private final long maxGap;
  private long count;
  private long firstAt;
  private long lastAt;

  EventSeries(int minCount, long maxGap) {
    this.minCount = minCount;
    this.maxGap = maxGap;
  }

  void add(long now) {
    if (count == 0 || now - lastAt > maxGap) {
      count = 0;
      firstAt = now;
    }
    count++;
    lastAt = now;
  }

  boolean lasts(long now) {
    return count >= minCount && now - lastAt <= maxGap;
  }

  long span(long now) {
    return lasts(now) ? now - firstAt : 0;
  }
}
