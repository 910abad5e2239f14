package io.discovery.server.consensus;

import io.discovery.raft.Input;
import io.discovery.raft.Message;
import io.discovery.raft.Output;
import io.discovery.raft.WaitingMessages;
import io.discovery.raft.persistent.Persist;
import io.discovery.telemetry.metrics.DurationHistogram;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The writes to the log that are in progress, and the messages that wait for them. The log's writer
 * thread sends these messages itself, so an acknowledgement does not wait for a step of the core.
 * Used by both threads.
 */
final class PendingWrites {
  private final Transport transport;
  private final Consumer<Input> core;
  private final LongSupplier clock;
  private final WaitingMessages waiting = new WaitingMessages();
  private final DurationHistogram durations = new DurationHistogram();
  private final WriteLatency latency = new WriteLatency(durations);

  /**
   * @param core queues an input for the core
   * @param clock returns nanoseconds
   */
  PendingWrites(Transport transport, Consumer<Input> core, LongSupplier clock) {
    this.transport = transport;
    this.core = core;
    this.clock = clock;
  }

  /** Returns the durations of the writes. Any thread. */
  DurationHistogram durations() {
    return durations;
  }

  synchronized long waitingNanos() {
    return latency.waitingNanos(clock.getAsLong());
  }

  /** Records the write and the waiting messages of a step, before the writer gets that write. */
  void add(Output output) {
    Persist persist = output.persist();
    if (persist == null && output.waiting().isEmpty()) {
      return;
    }
    synchronized (this) {
      if (persist != null) {
        latency.started(persist, clock.getAsLong());
      }
      waiting.add(output.waiting());
    }
  }

  /**
   * Handles a result of the log's writer, on its thread. The result is queued under the same lock:
   * once the core has seen it, the core may request a vote with the same term and index, which this
   * result does not cover.
   */
  synchronized void completed(Input result) {
    if (result instanceof Input.Persisted done) {
      latency.durable(done, clock.getAsLong());
      send(done);
    }
    core.accept(result);
  }

  /**
   * Called before the core gets an input. Until then, the core may add more messages for a write
   * that has completed. They are sent now, or dropped if the write failed.
   */
  void release(Input input) {
    if (input instanceof Input.Persisted done) {
      send(done);
    } else if (input instanceof Input.NotPersisted) {
      drop();
    }
  }

  private synchronized void send(Input.Persisted done) {
    List<Message> ready = waiting.persisted(done);
    if (!ready.isEmpty()) {
      transport.send(ready);
    }
  }

  private synchronized void drop() {
    latency.refused();
    waiting.notPersisted();
  }
}
