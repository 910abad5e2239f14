package io.discovery.cli.kv;

import io.discovery.api.json.Json;
import io.discovery.api.model.KvJson.Created;
import io.discovery.api.model.KvJson.KeyJson;
import io.discovery.backend.forwarding.QueryCursor;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.Response;
import io.discovery.document.shell.ShellWords;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A lock below a prefix of the key/value store, in the format of Consul's command, so that both
 * exclude each other. The holder is a session that expires unless it is renewed. A process that
 * could not renew its session for {@link #TIMEOUT} treats the lock as lost, and stops its command.
 * The servers, also Consul's, end the session only after twice its {@link #TTL}.
 *
 * <p>Used by one thread, except {@link #end}.
 */
abstract sealed class Lock permits ExclusiveLock, Semaphore {
  /** Suffix of the key that represents the lock. */
  static final String KEY = "/.lock";

  private static final Duration TTL = Duration.ofSeconds(25);

  /** Consul's command outlasts 31 s without a leader: four queries of 7 s, and their pauses. */
  private static final Duration TIMEOUT = Duration.ofSeconds(35);

  /** Longest blocking query; the session is renewed before each query. */
  private static final Duration QUERY_WAIT = Duration.ofSeconds(3);

  /** Time for a response, besides {@link #QUERY_WAIT}. An agent waits 7 s for a new leader. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(8);

  private static final long RETRY_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  final ApiClient client;
  final String session;
  private final long flags;
  private volatile boolean acquired;
  private final QueryCursor cursor = new QueryCursor();
  private int monitorRetries = Integer.MAX_VALUE;
  private int failedAttempts;

  /** When the last renewal was sent after which the holders could be read. */
  private long renewedAt = System.nanoTime();

  private record SessionRequest(
      String name, String ttl, String lockDelay, String behavior, List<String> checks) {}

  /**
   * @param behavior of the session when it ends, see the API
   * @param flags that mark the keys of this type of lock
   */
  Lock(ApiClient client, String name, String behavior, long flags) {
    this.client = client.withReadTimeout(QUERY_WAIT.plus(RESPONSE_TIMEOUT));
    this.flags = flags;
    var request = new SessionRequest(name, TTL.toSeconds() + "s", "0s", behavior, List.of());
    this.session = client.put("/v1/session/create", Json.write(request)).as(Created.class).id();
  }

  /**
   * Path of a query for the entries that show the holders; further parameters are appended to it.
   */
  abstract String holdersQuery();

  /** Returns whether the lock can be acquired. */
  abstract boolean isFree(List<KeyJson> entries);

  /**
   * Tries to acquire the lock. Returns false if another session was faster, or if the lock delay of
   * the last holder has not passed.
   */
  abstract boolean acquire(List<KeyJson> entries);

  /** Returns whether this session holds the lock. */
  abstract boolean isHeld(List<KeyJson> entries);

  /** Releases the lock, and deletes its keys if no other session uses them. */
  abstract void release();

  /**
   * Waits for the lock.
   *
   * @param longest null to wait without limit
   * @return whether this session holds the lock
   */
  final boolean await(@Nullable Duration longest) {
    long begun = System.nanoTime();
    while (true) {
      Duration left = longest == null ? QUERY_WAIT : longest.minusNanos(System.nanoTime() - begun);
      List<KeyJson> entries = query(left.compareTo(QUERY_WAIT) < 0 ? left : QUERY_WAIT);
      // An attempt whose answer was lost may have succeeded.
      acquired = isHeld(entries) || (isFree(entries) && tryAcquire(entries));
      if (acquired) {
        return true;
      }
      if (isFree(entries)) {
        cursor.restart();
        LockSupport.parkNanos(RETRY_INTERVAL_NANOS);
      }
      if (longest != null && System.nanoTime() - begun >= longest.toNanos()) {
        return false;
      }
    }
  }

  private boolean tryAcquire(List<KeyJson> entries) {
    try {
      boolean done = acquire(entries);
      failedAttempts = 0;
      return done;
    } catch (ApiException.Unavailable e) {
      if (++failedAttempts * RETRY_INTERVAL_NANOS > TIMEOUT.toNanos()) {
        throw e;
      }
      return false;
    }
  }

  final boolean isAcquired() {
    return acquired;
  }

  /** Limits how often a failed query is repeated while the lock is held; time limits it, too. */
  final void limitMonitorRetries(int retries) {
    monitorRetries = retries;
  }

  /** Blocks until the lock is lost, or until that cannot be ruled out; returns the reason. */
  final String awaitLoss() {
    try {
      while (isHeld(query(QUERY_WAIT))) {
        // The query blocks until something changes.
      }
      return "the lock was released or deleted in the KV store, or its session has ended";
    } catch (ApiException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** Releases the lock if it was acquired, and destroys the session. */
  final void end() {
    if (acquired) {
      release();
    }
    client.put("/v1/session/destroy/" + session);
  }

  private List<KeyJson> query(Duration longest) {
    for (int retries = 0; ; retries++) {
      try {
        long sentAt = System.nanoTime();
        renew();
        long millis = Math.max(1, longest.toMillis());
        Response now =
            within(RESPONSE_TIMEOUT.plusMillis(millis))
                .send("GET", cursor.next(holdersQuery(), millis + "ms"))
                .okOr(404);
        renewedAt = sentAt;
        cursor.answered(now.index());
        return checkFlags(now.list(KeyJson.class));
      } catch (ApiException e) {
        if (e instanceof PermanentFailure
            || (acquired ? retries >= monitorRetries : !(e instanceof ApiException.Unavailable))
            || System.nanoTime() - renewedAt > TIMEOUT.toNanos()) {
          throw e;
        }
        cursor.restart();
        LockSupport.parkNanos(RETRY_INTERVAL_NANOS);
      }
    }
  }

  /** A client that waits for a response that long, but not beyond {@link #TIMEOUT}. */
  private ApiClient within(Duration longest) {
    long left = TIMEOUT.minusNanos(System.nanoTime() - renewedAt).toMillis();
    return client.withReadTimeout(Duration.ofMillis(Math.clamp(left, 1, longest.toMillis())));
  }

  private void renew() {
    Response answer = within(RESPONSE_TIMEOUT).send("PUT", "/v1/session/renew/" + session);
    if (answer.status() == 404) {
      throw new PermanentFailure("the lock's session has ended");
    }
    answer.ok();
  }

  private List<KeyJson> checkFlags(List<KeyJson> entries) {
    for (KeyJson each : entries) {
      if (each.key().endsWith(KEY) && each.flags().longValue() != flags) {

        throw new PermanentFailure(
            ("Existing key does not match lock use: the key %s was created by another program, or"
                        + " by \"discovery lock\" with a different -n. ")
                    .formatted(each.key())
                + "If the key is no longer used, delete it: "
                + ShellWords.of("discovery", "kv", "delete", each.key()));
      }
    }
    return entries;
  }

  final String flags() {
    return "flags=" + Long.toUnsignedString(flags);
  }

  /** A failure that a retry cannot fix. */
  private static final class PermanentFailure extends ApiException {
    private static final long serialVersionUID = 1L;

    PermanentFailure(String why) {
      super(why);
    }
  }
}
