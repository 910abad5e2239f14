package io.discovery.watches;

import io.discovery.api.model.KvJson.Created;
import io.discovery.api.model.KvJson.KeyJson;
import io.discovery.api.model.KvJson.SessionJson;
import io.discovery.backend.forwarding.QueryCursor;
import io.discovery.command.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Decides which agent runs the handler of a watch that many agents have. It is a lock in the
 * cluster, held by a session that ends with its node. A second key stores what was handled last,
 * for the next holder.
 */
final class HandlerLock {
  private static final String KEYS = "/v1/kv/discovery/watches/";

  /** How long one query waits for the current holder to release the lock. */
  private static final String WAIT = "5m";

  /** Agents that see a free lock try at random times within this time, ms, so most need not try. */
  private static final int SPREAD_MILLIS = 1_000;

  /** TTL of a session beyond the timeout of the handler; it is renewed between two handlers. */
  private static final Duration MARGIN = Duration.ofSeconds(30);

  private final LocalApi api;
  private final String lockKey;
  private final String handledKey;
  private final long seconds;
  private String session = "";

  HandlerLock(LocalApi api, Watch watch) {
    this.api = api;
    lockKey = KEYS + watch.id() + "/by";
    handledKey = KEYS + watch.id() + "/handled";
    seconds = watch.handler().timeout().plus(MARGIN).toSeconds();
  }

  /** Waits for the lock; returns what was handled last, or an empty text. */
  String await() throws IOException, InterruptedException {
    QueryCursor cursor = new QueryCursor();
    while (true) {
      Response answer = api.ask("GET", cursor.next(lockKey, WAIT), "");
      cursor.answered(answer.index());
      String holder =
          answer.list(KeyJson.class).stream().map(KeyJson::session).findFirst().orElse("");
      if (!holder.isEmpty() && isFromThisNode(holder)) {
        release(holder);
        continue;
      }
      if (holder.isEmpty()) {
        Thread.sleep(ThreadLocalRandom.current().nextInt(SPREAD_MILLIS));
        if (take()) {
          Response handled = api.ask("GET", handledKey + "?raw", "");
          return handled.status() == 404 ? "" : handled.text();
        }
      }
    }
  }

  /** Whether a session is from before a restart of this agent: a node has one agent only. */
  private boolean isFromThisNode(String holder) throws IOException, InterruptedException {
    return api.ask("GET", "/v1/session/info/" + holder, "").list(SessionJson.class).stream()
        .anyMatch(each -> each.node().equals(api.node()));
  }

  private boolean take() throws IOException, InterruptedException {
    String request =
        "{\"Name\": \"discovery watch\", \"TTL\": \"%ds\", \"LockDelay\": \"0s\"}"
            .formatted(seconds);
    session = api.ask("PUT", "/v1/session/create", request).as(Created.class).id();
    if (api.ask("PUT", lockKey + "?acquire=" + session, api.node()).isTrue()) {
      return true;
    }
    release();
    return false;
  }

  /** Renews the session; returns false if it has ended. */
  boolean renew() throws IOException, InterruptedException {
    return api.ask("PUT", "/v1/session/renew/" + session, "").status() == 200;
  }

  /** Stores what was handled, for the next holder. */
  void storeHandled(String mark) throws IOException, InterruptedException {
    var _ = api.ask("PUT", handledKey, mark);
  }

  /** Releases the lock. */
  void release() throws IOException, InterruptedException {
    if (!session.isEmpty()) {
      release(session);
      session = "";
    }
  }

  private void release(String which) throws IOException, InterruptedException {
    var _ = api.ask("PUT", "/v1/session/destroy/" + which, "");
  }
}
