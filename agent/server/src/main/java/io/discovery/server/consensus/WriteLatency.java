package io.discovery.server.consensus;

import io.discovery.raft.Input;
import io.discovery.raft.persistent.Persist;
import io.discovery.telemetry.metrics.DurationHistogram;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long the log takes to make a write durable, including the waiting time. It measures
 * one write at a time, which is representative and needs no memory. Not thread-safe.
 */
final class WriteLatency {
  private final DurationHistogram durations;
  private @Nullable Persist measured;
  private long startedAt;

  /**
   * @param durations receives the measured times; may be read by other threads
   */
  WriteLatency(DurationHistogram durations) {
    this.durations = durations;
  }

  void started(Persist persist, long now) {
    if (measured == null) {
      measured = persist;
      startedAt = now;
    }
  }

  /** Writes become durable in order, so this also completes an earlier write. */
  void durable(Input.Persisted done, long now) {
    Persist waiting = measured;
    if (waiting != null
        && (done.term() > waiting.term()
            || (done.term() == waiting.term() && done.index() >= waiting.index()))) {
      durations.add(now - startedAt);
      measured = null;
    }
  }

  void refused() {
    measured = null;
  }
}
