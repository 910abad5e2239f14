package io.discovery.raft.bootstrap;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Decides when which address is polled: often at first and after a change, then less often. The
 * pause is bounded, so that a server that starts is found soon.
 */
final class PeerPolling {
  /** First pause between two queries to an address, ns. */
  static final long FIRST_PAUSE_NANOS = 1_000_000_000L;

  /** Longest pause, ns. */
  static final long MAX_PAUSE_NANOS = 5_000_000_000L;

  /**
   * Pause of a server that belongs to a cluster, ns. A server at these addresses may know no other
   * member of it.
   */
  static final long MEMBER_PAUSE_NANOS = 60_000_000_000L;

  /** Time after which a query without an answer or an error counts as lost, ns. */
  static final long QUERY_TIMEOUT_NANOS = 10_000_000_000L;

  /** Characters of an error that are shown. */
  private static final int MAX_WHY = 120;

  /** The state of one address. */
  private static final class Target {
    private long due;
    private long pause = FIRST_PAUSE_NANOS;
    private long sentAt;
    private boolean inProgress;
    private boolean again;
    private boolean tried;
    private String result = "not tried yet";

    private long nextAt() {
      return inProgress ? sentAt + QUERY_TIMEOUT_NANOS : due;
    }
  }

  private final Map<String, Target> targets = new LinkedHashMap<>();
  private final Collection<String> configured;
  private final SplittableRandom random;
  private List<String> reported = List.of();
  private boolean slow;

  PeerPolling(Collection<String> configured, SplittableRandom random) {
    this.configured = List.copyOf(configured);
    this.random = random;
    retain(List.of());
  }

  /** Polls these addresses, the configured and the reported ones, and no others. */
  void retain(Collection<String> others) {
    Set<String> kept = new LinkedHashSet<>(configured);
    kept.addAll(reported);
    kept.addAll(others);
    targets.keySet().retainAll(kept);
    kept.forEach(each -> targets.computeIfAbsent(each, _ -> new Target()));
  }

  /** Replaces the reported addresses. Returns whether one of them is new. */
  boolean setReported(Collection<String> addresses) {
    if (slow) {
      return false;
    }
    List<String> before = reported;
    reported = addresses.stream().distinct().limit(Settings.MAX_ADDRESSES).toList();
    return !before.containsAll(reported);
  }

  /** Returns the addresses that are due, and records that they are polled now. */
  List<String> due(long now) {
    List<String> due = new ArrayList<>();
    targets.forEach((address, target) -> {
      if (now >= target.nextAt()) {
        if (target.inProgress) {
          target.tried = true;
          target.result = "no answer within 10 s";
        }
        target.inProgress = true;
        target.again = false;
        target.sentAt = now;
        due.add(address);
      }
    });
    return due;
  }

  void answered(String address, String what, long now) {
    result(address, what, now, slow ? MEMBER_PAUSE_NANOS : 0);
  }

  /**
   * A member of a cluster also tries again soon: that server may be the only one that knows of a
   * cluster which replaces this one.
   */
  void unreachable(String address, String why, long now) {
    result(address, why.length() > MAX_WHY ? why.substring(0, MAX_WHY) : why, now, 0);
  }

  private void result(String address, String what, long now, long atLeast) {
    Target target = targets.get(address);
    if (target == null) {
      return;
    }
    target.inProgress = false;
    target.tried = true;
    target.result = what;
    target.due = target.again ? now : now + withJitter(Math.max(target.pause, atLeast));
    target.pause =
        Math.min(slow ? MEMBER_PAUSE_NANOS : MAX_PAUSE_NANOS, target.pause + target.pause / 4);
  }

  /**
   * Up to a quarter less or more, so that servers that started together do not poll at the same
   * time.
   */
  private long withJitter(long nanos) {
    return nanos - nanos / 4 + random.nextLong(nanos / 2);
  }

  /**
   * The server belongs to a cluster: from now on only the configured addresses are polled, and
   * rarely.
   */
  void slowDown() {
    if (!slow) {
      slow = true;
      reported = List.of();
      retain(List.of());
    }
  }

  /** The state has changed: polls all addresses now, and soon again. */
  void pollNow(long now) {
    for (Target target : targets.values()) {
      target.pause = FIRST_PAUSE_NANOS;
      target.due = now;
      target.again = true;
    }
  }

  /** A change is near: polls all addresses soon. */
  void pollSoon(long now) {
    for (Target target : targets.values()) {
      target.pause = FIRST_PAUSE_NANOS;
      target.due = Math.min(target.due, now + FIRST_PAUSE_NANOS);
    }
  }

  /** Whether each configured and each reported address was tried once. */
  boolean haveAllBeenTried() {
    return configured.stream().allMatch(this::isTried) && reported.stream().allMatch(this::isTried);
  }

  private boolean isTried(String address) {
    Target target = targets.get(address);
    return target != null && target.tried;
  }

  /** Each address and the result of its last query, in the order of the settings. */
  Map<String, String> outcomes() {
    Map<String, String> outcomes = new LinkedHashMap<>();
    targets.forEach((address, target) -> outcomes.put(address, target.result));
    return outcomes;
  }

  long nextAt() {
    long next = Output.NEVER;
    for (Target target : targets.values()) {
      next = Math.min(next, target.nextAt());
    }
    return next;
  }
}
