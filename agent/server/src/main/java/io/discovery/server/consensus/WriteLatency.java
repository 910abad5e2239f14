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

  /** The last write, until it is durable. */
  private @Nullable Persist last;

  /** When the log last began to work, or completed a write. */
  private long progressAt;

  /**
   * @param durations receives the measured times; may be read by other threads
   */
  WriteLatency(DurationHistogram durations) {
    this.durations = durations;
  }

  void started(Persist persist, long now) {
    progressAt = last == null ? now : progressAt;
    last = persist;
    if (measured == null) {
      measured = persist;
      startedAt = now;
    }
  }

  /** Writes become durable in order, so this also completes an earlier write. */
  void durable(Input.Persisted done, long now) {
    progressAt = now;
    last = covers(done, last) ? null : last;
    if (covers(done, measured)) {
      durations.add(now - startedAt);
      measured = null;
    }
  }

  private static boolean covers(Input.Persisted done, @Nullable Persist write) {
    return write != null
        && (done.term() > write.term()
            || (done.term() == write.term() && done.index() >= write.index()));
  }

  /** Returns for how long the log has had writes, and has completed none. */
  long waitingNanos(long now) {
    return last == null ? 0 : now - progressAt;
  }

  void refused() {
    last = null;
    measured = null;
  }
}
