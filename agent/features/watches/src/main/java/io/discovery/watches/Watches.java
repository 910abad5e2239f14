package io.discovery.watches;

import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.checks.CheckRunners;
import io.discovery.runtime.Threads;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All watches of this agent. Any thread. */
public final class Watches implements MetricValues.Source, AutoCloseable {
  /** Longest wait at the end, ms, so that another agent gets the lock at once. */
  private static final long MAX_STOP_MILLIS = 300;

  private final WatchHandlers handlers;
  private final String node;
  private final Map<Watch, Running> running = new HashMap<>();
  private Set<Watch> inEffect = Set.of();

  /** Null before the agent serves requests, and after the end. */
  private @Nullable LocalApi api;

  private record Running(WatchLoop loop, Thread thread) {}

  /**
   * Starts without watches.
   *
   * @param programs runs the handlers
   * @param node name of this agent's node
   */
  public Watches(CheckRunners programs, String node) {
    this.handlers = new WatchHandlers(programs);
    this.node = node;
  }

  /**
   * Starts the watches; called when the agent serves requests.
   *
   * @param own the agent's API
   */
  public synchronized void start(RequestForwarder own) {
    api = new LocalApi(own, node);
    use(inEffect);
  }

  /** Sets the watches in effect. Those that were in effect before continue unchanged. */
  public synchronized void use(Collection<Watch> watches) {
    inEffect = Set.copyOf(watches);
    LocalApi started = api;
    if (started == null) {
      return;
    }
    running
        .entrySet()
        .removeIf(
            each -> {
              boolean gone = !watches.contains(each.getKey());
              if (gone) {
                each.getValue().thread().interrupt();
              }
              return gone;
            });
    for (Watch each : watches) {
      running.computeIfAbsent(each, added -> run(added, started));
    }
  }

  private Running run(Watch watch, LocalApi started) {
    WatchLoop loop = new WatchLoop(watch, started.with(watch.token()), handlers);
    return new Running(loop, Threads.startVirtual("watch", loop));
  }

  @Override
  public synchronized void collect(MetricValues metrics) {
    running.forEach(
        (watch, each) -> {
          String id = watch.id();
          WatchLoop loop = each.loop();
          metrics.add(Metric.WATCH_RUNS, loop.done.sum(), watch.title(), id, "done");
          metrics.add(Metric.WATCH_RUNS, loop.failed.sum(), watch.title(), id, "failed");
        });
  }

  /** Ends all watches and running handlers. Blocks for a moment. */
  @Override
  public synchronized void close() {
    api = null;
    running.values().forEach(each -> each.thread().interrupt());
    long deadline = System.nanoTime() + Duration.ofMillis(MAX_STOP_MILLIS).toNanos();
    try {
      for (Running each : running.values()) {
        each.thread().join(Duration.ofNanos(Math.max(1, deadline - System.nanoTime())));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    running.clear();
  }
}
