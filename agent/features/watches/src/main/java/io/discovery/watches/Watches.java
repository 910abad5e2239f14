package io.discovery.watches;

import io.discovery.api.http.Routes;
import io.discovery.api.parts.Fault;
import io.discovery.api.parts.Feature;
import io.discovery.catalog.alerts.Risk;
import io.discovery.checks.CheckRunners;
import io.discovery.config.schema.FollowedValues;
import io.discovery.runtime.Threads;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All watches of this agent. Any thread. */
public final class Watches implements Feature.Running {
  /** Longest wait at the end, ms, so that another agent gets the lock at once. */
  private static final long MAX_STOP_MILLIS = 300;

  private static final Duration FAULT_DELAY = Duration.ofMinutes(1);

  private final WatchHandlers handlers;
  private final String node;
  private final Map<Watch, Active> running = new HashMap<>();

  /** Null before the agent has read its files. */
  private @Nullable Set<Watch> inEffect;

  /** Whether the watches that start next are the first of this process. */
  private boolean first = true;

  /** Null before the agent serves requests, and after the end. */
  private @Nullable LocalApi api;

  private record Active(WatchLoop loop, Thread thread) {}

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

  @Override
  public void addTo(Routes routes) {}

  @Override
  public synchronized void start(Feature.Serving serving) {
    api = new LocalApi(serving.api(), node);
    if (inEffect != null) {
      use(inEffect);
    }
  }

  @Override
  public void use(FollowedValues values) {
    use(values.get(WatchKeys.WATCHES));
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
        .removeIf(each -> {
          boolean gone = !watches.contains(each.getKey());
          if (gone) {
            each.getValue().thread().interrupt();
          }
          return gone;
        });
    for (Watch each : watches) {
      running.computeIfAbsent(each, added -> run(added, started));
    }
    first = false;
  }

  private Active run(Watch watch, LocalApi started) {
    WatchQuery.Type type = watch.view().type();
    ChangeDetector changes = first ? ChangeDetector.atStart(type) : new ChangeDetector(type, "");
    WatchLoop loop = new WatchLoop(watch, started.with(watch.token()), handlers, changes);
    return new Active(loop, Threads.startVirtual("watch", loop));
  }

  /** Every machine can read the text, so it does not name the watched key. */
  @Override
  public synchronized List<Fault> faults() {
    String causes =
        running.values().stream()
            .map(each -> each.loop().problem())
            .filter(why -> !why.isEmpty())
            .distinct()
            .sorted()
            .collect(Collectors.joining("; "));
    return List.of(
        Fault.of(
            Risk.WATCHES,
            FAULT_DELAY,
            !causes.isEmpty(),
            "A change is not handled: %s. The agent's log has the details.".formatted(causes)));
  }

  @Override
  public synchronized void collect(MetricValues metrics) {
    running.forEach((watch, each) -> {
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
      for (Active each : running.values()) {
        each.thread().join(Duration.ofNanos(Math.max(1, deadline - System.nanoTime())));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    running.clear();
  }
}
