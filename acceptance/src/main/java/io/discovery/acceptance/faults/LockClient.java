package io.discovery.acceptance.faults;

import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.history.LockTenure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Acquires a lock, holds it for a while, and releases it or stops renewing its session. Records the
 * periods in which it certainly held the lock.
 */
final class LockClient implements Client {
  private static final String KEY = "/v1/kv/lock";
  private static final Duration TTL = Duration.ofSeconds(1);
  private static final Duration DELAY = Duration.ofSeconds(1);
  private static final String SESSION =
      "{\"TTL\": \"%ds\", \"LockDelay\": \"%ds\", \"NodeChecks\": []}"
          .formatted(TTL.toSeconds(), DELAY.toSeconds());

  /** While it holds the lock, one in so many operations ends that; the others renew the session. */
  private static final int ONE_IN_ENDS = 8;

  private final Http server;
  private final List<LockTenure> history = new ArrayList<>();
  private @Nullable String session;

  /**
   * The session cannot end before this time, ns: one TTL after the last request to create or renew
   * it.
   */
  private long lease;

  private @Nullable Held held;

  /** The lock, held since the server confirmed it. */
  private record Held(long number, long from) {}

  LockClient(Http server) {
    this.server = server;
  }

  /** The periods in which the client certainly held the lock. */
  List<LockTenure> history() {
    return history;
  }

  @Override
  public boolean act() {
    long called = System.nanoTime();
    try {
      if (session == null) {
        return begin(called);
      }
      if (held == null) {
        return renew(session, called) && acquire(session);
      }
      if (ThreadLocalRandom.current().nextInt(ONE_IN_ENDS) > 0) {
        return renew(session, called);
      }
      return end(session, called);
    } catch (IOException e) {
      return false;
    }
  }

  private boolean begin(long called) throws IOException {
    Http.Reply reply = server.put("/v1/session/create", SESSION);
    if (reply.status() == 200) {
      session = reply.json().get("ID").text();
      lease = called + TTL.toNanos();
    }
    return reply.status() == 200;
  }

  private boolean renew(String own, long called) throws IOException {
    Http.Reply reply = server.put("/v1/session/renew/" + own, "");
    if (reply.status() == 200) {
      lease = called + TTL.toNanos();
    } else if (reply.status() == 404) {
      over(lease, DELAY);
    }
    return reply.status() == 200;
  }

  private boolean acquire(String own) throws IOException {
    Http.Reply reply = server.put(KEY + "?acquire=" + own, own);
    long confirmedAt = System.nanoTime();
    if (reply.status() == 200 && Boolean.TRUE.equals(reply.json().value())) {
      Http.Reply shown = server.get(KEY + "?consistent");
      Json entry = shown.status() == 200 ? shown.json().get(0) : new Json(null);
      if (entry.get("Session").text().equals(own)) {
        held = new Held(entry.get("LockIndex").number(), confirmedAt);
      }
    }
    return reply.status() == 200;
  }

  /** Releases the lock, ends the session, or stops sending requests. */
  private boolean end(String own, long called) throws IOException {
    return switch (ThreadLocalRandom.current().nextInt(3)) {
      case 0 -> {
        // Whatever the result is, the client no longer certainly holds the lock.
        over(called, Duration.ZERO);
        yield server.put(KEY + "?release=" + own, "").status() == 200;
      }
      case 1 -> {
        over(called, DELAY);
        yield server.put("/v1/session/destroy/" + own, "").status() == 200;
      }
      default -> {
        over(lease, DELAY);
        yield true;
      }
    };
  }

  /** Forgets the session; the client certainly held the lock until then at most. */
  private void over(long until, Duration delay) {
    if (held != null) {
      history.add(
          new LockTenure(
              String.valueOf(session),
              held.number(),
              held.from(),
              Math.min(until, lease),
              delay.toNanos()));
    }
    held = null;
    session = null;
  }
}
