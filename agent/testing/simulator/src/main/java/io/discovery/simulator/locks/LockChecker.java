package io.discovery.simulator.locks;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.leader.SessionTimers;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.Versioned;
import io.discovery.history.LockExclusivity;
import io.discovery.history.LockTenure;
import io.discovery.world.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks locks and sessions against every state of the cluster and the answers that lock clients
 * received.
 */
public final class LockChecker {
  /** The keys that the clients compete for. */
  public static final List<String> KEYS = List.of("lock/a", "lock/b");

  /** A leader's clock may be fast by up to this, more than any clock in a run. */
  private static final long SURE_PERCENT = 90;

  /** Separates the holders of a key from those after its deletion. */
  private static final long HOLDERS_OF_ONE_ENTRY = 1_000_000;

  /** The last renewal of a session, as its client recorded it. */
  private record Renewed(long sent, long ttlNanos) {
    /** The earliest time at which the session may expire. */
    long mayEnd() {
      return sent + SessionTimers.GRACE * ttlNanos * SURE_PERCENT / 100;
    }
  }

  /** The cluster time from which on a key may be acquired, ms. */
  private final Map<String, Long> free = new HashMap<>();

  private final Map<String, Renewed> renewed = new HashMap<>();

  /** When sessions expired, ns; cleared by a restore. */
  private final Map<String, Long> expired = new HashMap<>();

  private final Map<String, Long> numbers = new HashMap<>();
  private final Map<String, List<LockTenure>> tenures = new TreeMap<>();
  private long acquired;
  private long expiries;

  /**
   * A command was applied for the first time.
   *
   * @param now real time, ns
   */
  public void applied(
      Command command, Command.Result result, Snapshot before, Snapshot after, long now) {
    if (!(result instanceof Command.Result.Done)) {
      return;
    }
    if (command instanceof Command.RestoreEnd) {
      expired.clear();
    }
    if (command instanceof Command.SessionExpire c
        && before.sessions().get(c.session()).isPresent()) {
      expired(c.session(), now);
    }
    for (String key : KEYS) {
      changed(key, command, before, after);
    }
  }

  private void expired(String session, long now) {
    expiries++;
    expired.put(session, now);
    Renewed last = renewed.get(session);
    Violation.unless(
        last == null || now >= last.mayEnd(),
        () -> "session %s was renewed in time, but has expired".formatted(session));
  }

  private void changed(String key, Command command, Snapshot before, Snapshot after) {
    KvEntry was = entry(before, key);
    KvEntry is = entry(after, key);
    boolean sameHolder = was.session().equals(is.session());
    if (!was.session().isEmpty() && !sameHolder && !(command instanceof Command.KvRelease)) {
      long over = after.clusterTime() + delayMillis(before, was.session());
      free.merge(key, over, Math::max);
    }
    if (command instanceof Command.KvAcquire c && c.key().equals(key)) {
      acquired += sameHolder ? 0 : 1;
      long from = free.getOrDefault(key, 0L);
      Violation.unless(
          after.clusterTime() >= from,
          () ->
              "%s acquired %s %d ms before the end of the lock delay"
                  .formatted(is.session(), key, from - after.clusterTime()));
      long entry = after.kv().get(key).map(Versioned::createIndex).orElse(0L);
      numbers.put(key + is.session(), entry * HOLDERS_OF_ONE_ENTRY + is.lockIndex());
    }
    if (!is.session().isEmpty()) {
      Violation.unless(
          sameHolder || is.lockIndex() > was.lockIndex(),
          () -> "%s acquired %s without a new lock index".formatted(is.session(), key));
    }
  }

  private static KvEntry entry(Snapshot state, String key) {
    return state
        .kv()
        .get(key)
        .map(Versioned::value)
        .orElseGet(() -> new KvEntry(key, new byte[0], 0, 0, ""));
  }

  private static long delayMillis(Snapshot state, String session) {
    return state
        .sessions()
        .get(session)
        .map(each -> each.value().lockDelay().toMillis())
        .orElse(0L);
  }

  /**
   * A client received the answer that its session exists.
   *
   * @param sent when it sent the request, ns
   */
  void renewed(Session session, long sent) {
    Renewed last = new Renewed(sent, session.ttl().toNanos());
    renewed.put(session.id(), last);
    Long end = expired.get(session.id());
    Violation.unless(
        end == null || end >= last.mayEnd(),
        () -> "session %s was reported to exist, but had expired".formatted(session.id()));
  }

  /**
   * A number that distinguishes the holder of a key from earlier and later ones, as of the last
   * time that the session acquired the key. A restore before the answer arrives does not change it.
   */
  long number(String key, String session) {
    return numbers.getOrDefault(key + session, 0L);
  }

  /**
   * A client has held a key and cannot be certain of it any more. A session that holds a key before
   * and after a restore gets a new number for it. It does not exclude itself, so its earlier tenure
   * ends where the later one begins.
   */
  void held(String key, LockTenure tenure) {
    List<LockTenure> history = tenures.computeIfAbsent(key, _ -> new ArrayList<>());
    history.replaceAll(each ->
        each.holder().equals(tenure.holder()) && each.until() > tenure.from()
            ? new LockTenure(each.holder(), each.number(), each.from(), tenure.from(), each.delay())
            : each);
    history.add(tenure);
  }

  /** How often a key got a new holder. */
  public long acquired() {
    return acquired;
  }

  /** The number of expired sessions. */
  public long expiries() {
    return expiries;
  }

  /**
   * At the end of a run: checks that no two clients were certain to hold a lock at the same time.
   */
  public void checkExclusivity() {
    tenures.forEach((key, history) -> {
      List<String> wrong = LockExclusivity.check(history);
      Violation.unless(wrong.isEmpty(), () -> key + ": " + wrong.getFirst());
    });
  }
}
