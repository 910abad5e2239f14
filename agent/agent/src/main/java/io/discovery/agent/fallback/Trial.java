package io.discovery.agent.fallback;

import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a configuration stays. Deterministic; times are durations since any fixed moment.
 */
final class Trial {
  /**
   * The time to meet the conditions: several elections, and well within the TTL of the restart
   * lock.
   */
  static final Duration TIMEOUT = Duration.ofSeconds(25);

  /** On an overloaded host the first connections take several times as long as the start. */
  private static final int STARTS_PER_TIMEOUT = 4;

  /** The module and {@code discovery restart} wait for no longer trial. */
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(60);

  /** After a Puppet run, a resolver may still repeat a failure for some seconds. */
  static final Duration AFTER_RUN = Duration.ofSeconds(15);

  /** A condition stays in the baseline for this long, so that an election does not remove it. */
  static final Duration TOLERANCE = Duration.ofSeconds(8);

  enum Phase {
    /** The baseline follows the machine. */
    STEADY,
    /** A changed configuration must meet the baseline. */
    PROVISIONAL,
    /** The last good configuration must restore one of the lost conditions. */
    CONTROL
  }

  enum Decision {
    NONE,
    /** Only conditions of the host are missing, and Puppet's run may still restore them. */
    AWAIT_RUN,
    CONFIRM,
    FALL_BACK,
    /** The refused change was not the cause of the loss. */
    RETRY
  }

  private final Set<Condition> baseline = EnumSet.noneOf(Condition.class);
  private final Set<Condition> lost = EnumSet.noneOf(Condition.class);
  private final Map<Condition, Duration> failingSince = new EnumMap<>(Condition.class);
  private final Duration timeout;
  private Phase phase = Phase.STEADY;
  private Duration deadline;
  private Duration hostDeadline;
  private Duration settle = Duration.ZERO;
  private @Nullable Duration goodSince;

  /**
   * Begins at a start of the agent, with the baseline of its last run.
   *
   * @param start how long the start took
   */
  Trial(Duration now, Collection<Condition> stored, Duration start) {
    long millis = STARTS_PER_TIMEOUT * start.toMillis();
    timeout = Duration.ofMillis(Math.clamp(millis, TIMEOUT.toMillis(), MAX_TIMEOUT.toMillis()));
    baseline.addAll(stored);
    deadline = now.plus(timeout);
    hostDeadline = deadline;
  }

  /**
   * A changed configuration has taken effect.
   *
   * @param stable for how long all conditions must hold
   */
  void changed(Duration now, Duration stable) {
    phase = Phase.PROVISIONAL;
    settle = stable;
    goodSince = null;
    deadline = now.plus(timeout);
    hostDeadline = deadline;
  }

  /** The last good configuration has returned, because a change lost these conditions. */
  void fellBack(Collection<Condition> conditions) {
    lost.addAll(conditions);
    phase = lost.isEmpty() ? Phase.STEADY : Phase.CONTROL;
  }

  /** Takes what Puppet found just before its changes, which is newer than the agent's look-ups. */
  void foundBeforeRun(boolean resolver, boolean puppet) {
    boolean domain = puppet || (resolver && baseline.contains(Condition.PUPPET_DOMAIN));
    baseline.removeIf(Condition::isOfHost);
    Map.of(Condition.RESOLVER, resolver, Condition.PUPPET_DOMAIN, domain, Condition.PUPPET, puppet)
        .forEach((condition, met) -> {
          if (met) {
            baseline.add(condition);
          }
        });
  }

  /**
   * @param met lacks the conditions that were not examined, or that do not apply
   * @param running whether a Puppet run may still change the host
   */
  Decision step(Duration now, Map<Condition, Boolean> met, boolean running) {
    if (running && now.plus(AFTER_RUN).compareTo(hostDeadline) > 0) {
      hostDeadline = now.plus(phase == Phase.CONTROL ? timeout : AFTER_RUN);
    }
    return switch (phase) {
      case STEADY -> follow(now, met, running);
      case PROVISIONAL -> judge(now, met, running);
      case CONTROL -> control(now, met);
    };
  }

  private Decision follow(Duration now, Map<Condition, Boolean> met, boolean running) {
    met.forEach((condition, holds) -> {
      if (holds) {
        baseline.add(condition);
        failingSince.remove(condition);
      } else if (baseline.contains(condition)) {
        Duration since = failingSince.computeIfAbsent(condition, _ -> now);
        if (now.minus(since).compareTo(TOLERANCE) >= 0 && !(running && condition.isOfHost())) {
          baseline.remove(condition);
          failingSince.remove(condition);
        }
      }
    });
    return Decision.NONE;
  }

  private Decision judge(Duration now, Map<Condition, Boolean> met, boolean running) {
    lost.clear();
    baseline.stream().filter(each -> !met.getOrDefault(each, true)).forEach(lost::add);
    if (lost.isEmpty()) {
      Duration since = goodSince == null ? now : goodSince;
      goodSince = since;
      if (now.minus(since).compareTo(settle) < 0) {
        return Decision.NONE;
      }
      phase = Phase.STEADY;
      baseline.retainAll(met.keySet());
      var _ = follow(now, met, running);
      return Decision.CONFIRM;
    }
    goodSince = null;
    boolean inCluster = lost.stream().allMatch(Condition::isOfHost);
    if (inCluster && now.plus(TOLERANCE).compareTo(deadline) > 0) {
      deadline = now.plus(TOLERANCE);
    }
    if (lost.stream().anyMatch(each -> isOverdue(now, each))) {
      return Decision.FALL_BACK;
    }
    return running && inCluster ? Decision.AWAIT_RUN : Decision.NONE;
  }

  private Decision control(Duration now, Map<Condition, Boolean> met) {
    if (lost.stream().anyMatch(each -> met.getOrDefault(each, false))) {
      lost.clear();
      phase = Phase.STEADY;
    } else if (lost.stream().allMatch(each -> isOverdue(now, each))) {
      baseline.removeAll(lost);
      return Decision.RETRY;
    }
    return Decision.NONE;
  }

  private boolean isOverdue(Duration now, Condition condition) {
    return now.compareTo(condition.isOfHost() ? hostDeadline : deadline) >= 0;
  }

  Phase phase() {
    return phase;
  }

  /** The conditions that the machine meets with its last good configuration. */
  List<Condition> baseline() {
    return List.copyOf(baseline);
  }

  /** Those of them that the change does not meet. */
  List<Condition> lost() {
    return List.copyOf(lost);
  }

  /** Whether a condition of the host has failed, and another look must decide on it. */
  boolean doubtsHost() {
    return failingSince.keySet().stream().anyMatch(Condition::isOfHost);
  }
}
