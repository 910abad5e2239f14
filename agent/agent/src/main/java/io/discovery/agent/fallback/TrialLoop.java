package io.discovery.agent.fallback;

import io.discovery.checks.PuppetServers;
import io.discovery.local.puppet.PuppetRuns;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.retry.Backoff;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Feeds the {@link Trial} of a running agent, and carries out its decisions. */
final class TrialLoop implements Loop.Step {
  private static final Duration UNDECIDED_PAUSE = Duration.ofMillis(500);
  private static final Duration STEADY_PAUSE = Duration.ofSeconds(5);

  /**
   * Look-ups get rarer up to this pause: without forwarding, they reach the site's name servers.
   */
  private static final Duration MAX_LOOKUP_PAUSE = Duration.ofMinutes(10);

  /** Puppet's default {@code runtimeout}; an older run has ended with its machine. */
  private static final long MAX_RUN_MILLIS = 3_600_000;

  private static final Duration STABLE = Duration.ofSeconds(1);

  /** Gossip needs this long to find that nobody reaches the advertised address. */
  private static final Duration STABLE_ADDRESS = Duration.ofSeconds(15);

  private final ConfigFallback fallback;
  private final FallbackFiles files;
  private final ClusterProbe cluster;
  private final HostProbe host;
  private final PuppetRuns runs;
  private final Runnable restart;
  private final QuorumLock lock;
  private final Trial trial;
  private final long started;
  private final Backoff lookups = new Backoff(STEADY_PAUSE, MAX_LOOKUP_PAUSE);
  private Duration nextLookup = now();
  private boolean mayHoldLock;
  private boolean restarting;
  private boolean written;
  private long lastRun;

  TrialLoop(ConfigFallback fallback, ClusterProbe cluster, PuppetRuns runs, Runnable restart) {
    this.fallback = fallback;
    this.cluster = cluster;
    this.runs = runs;
    this.restart = restart;
    files = fallback.files();
    started = fallback.since();
    FallbackFiles.State before = files.state();
    host = new HostProbe(cluster.config(), before.domains());
    lock = new QuorumLock(cluster.config());
    Duration start = Duration.ofMillis(System.currentTimeMillis() - started);
    trial = new Trial(now(), fallback.baseline(), start);
    // Only a restart that this class began leaves lost conditions.
    mayHoldLock = !before.lost().isEmpty();
    if (!cluster.config().refused().isEmpty()) {
      trial.fellBack(FallbackFiles.conditions(before.lost()));
    } else if (!mayHoldLock && !before.status().equals(FallbackFiles.PROVISIONAL)) {
      FallbackFiles.Run run = files.run();
      if (isRunning(run)) {
        trial.foundBeforeRun(run.resolver(), run.puppet());
      }
    }
    fallback.store(trial.baseline(), trial.lost());
  }

  @Override
  public Duration run() {
    if (restarting) {
      return Loop.UNTIL_WOKEN;
    }
    fallback
        .takeChange()
        .ifPresent(keys ->
            trial.changed(now(), keys.contains("advertise_addr") ? STABLE_ADDRESS : STABLE));
    Map<Condition, Boolean> met = examine();
    boolean inCluster = met.getOrDefault(Condition.SERVERS, false);
    FallbackFiles.Run run = files.run();
    if (run.time() != lastRun) {
      lastRun = run.time();
      lookups.reset();
      nextLookup = now();
    }
    // A run that waits for the decision has said so; one with an older module says nothing.
    boolean waits = trial.phase() == Trial.Phase.PROVISIONAL && run.time() >= started;
    boolean running = isRunning(run) || (!waits && runs.live());
    Trial.Decision decision = trial.step(now(), met, running);
    fallback.report(decision == Trial.Decision.AWAIT_RUN, run.cause());
    switch (decision) {
      case NONE, AWAIT_RUN -> {}
      case CONFIRM -> fallback.confirm();
      case FALL_BACK -> restarting = fallback.refuse(cause());
      case RETRY -> restarting = fallback.retry();
    }
    boolean provisional = trial.phase() == Trial.Phase.PROVISIONAL;
    fallback.store(trial.baseline(), provisional && !restarting ? List.of() : trial.lost());
    if (restarting) {
      if (inCluster) {
        lock.acquire();
      }
      restart.run();
    } else if (mayHoldLock && inCluster && !provisional) {
      mayHoldLock = false;
      lock.release();
    }
    // Soon after a start, so that a change which follows at once has a baseline.
    boolean joining =
        !met.getOrDefault(Condition.NODE, false)
            && System.currentTimeMillis() - started < Trial.TIMEOUT.toMillis();
    return trial.phase() == Trial.Phase.STEADY && !joining ? STEADY_PAUSE : UNDECIDED_PAUSE;
  }

  private Map<Condition, Boolean> examine() {
    boolean steady = trial.phase() == Trial.Phase.STEADY;
    Map<Condition, Boolean> met = new EnumMap<>(Condition.class);
    if (steady && (trial.doubtsHost() || now().compareTo(nextLookup) >= 0)) {
      met.putAll(host.examine(puppetServers(), /* forwarding= */ true));
      nextLookup = now().plus(lookups.next());
    } else if (!steady && trial.baseline().stream().anyMatch(Condition::isOfHost)) {
      met.putAll(host.examine(puppetServers(), trial.baseline().contains(Condition.RESOLVER)));
    }
    // One write proves it; a fleet that waits for its Puppet runs must not keep writing.
    met.putAll(cluster.examine(!steady && !written));
    written = !steady && met.getOrDefault(Condition.NODE, false);
    return met;
  }

  /** The package's extract of puppet.conf is renewed only after a run, and may not exist at all. */
  private PuppetServers puppetServers() {
    PuppetServers extract = PuppetServers.read(cluster.config().puppetStateDirectory());
    FallbackFiles.Run run = files.run();
    boolean newer =
        trial.phase() != Trial.Phase.STEADY && (isRunning(run) || run.time() >= started);
    return !run.servers().isEmpty() && (newer || extract.hosts().isEmpty())
        ? PuppetServers.parse(run.servers())
        : extract;
  }

  private String cause() {
    String refusal = cluster.refusal();
    return trial.lost().getFirst().failure() + (refusal.isEmpty() ? "" : " (" + refusal + ")");
  }

  private static boolean isRunning(FallbackFiles.Run run) {
    return run.running() && System.currentTimeMillis() - run.time() < MAX_RUN_MILLIS;
  }

  private static Duration now() {
    return Duration.ofNanos(Scheduler.SYSTEM.nanos());
  }
}
