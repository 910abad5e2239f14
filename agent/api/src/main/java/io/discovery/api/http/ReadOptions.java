package io.discovery.api.http;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.forwarding.WaitTime;
import io.discovery.raft.ReadConsistency;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How a read is answered.
 *
 * @param maxStale age above which stale data is not accepted; zero: any age
 * @param index the client waits until the index exceeds this one; 0: no wait
 * @param maxWait longest wait for that
 * @param pretty whether the body is indented
 */
public record ReadOptions(
    Consistency consistency, Duration maxStale, long index, Duration maxWait, boolean pretty) {

  /** How current the answer must be. */
  public enum Consistency {
    LEADER("leader"),
    STALE("stale"),
    /** Data that this agent has cached; the same as {@link #LEADER} if it has the whole catalog. */
    CACHED("leader"),
    CONSISTENT("consistent");

    private final String text;

    Consistency(String text) {
      this.text = text;
    }

    /** The value of the response header. */
    public String text() {
      return text;
    }
  }

  public static ReadOptions of(Query query) {
    String limit = query.text("max_stale");
    Duration maxStale =
        limit.isEmpty() ? Duration.ZERO : WaitTime.durationOf(limit).orElse(Duration.ZERO);
    return new ReadOptions(
        consistencyOf(query, !maxStale.isZero()),
        maxStale,
        indexOf(query),
        waitOf(query.text("wait")),
        query.has("pretty"));
  }

  /** Whether the data of this agent is older than {@code max_stale} allows. */
  public boolean isTooStale(CatalogAccess catalog) {
    return consistency == Consistency.STALE
        && !maxStale.isZero()
        && catalog.lastContactMillis() > maxStale.toMillis();
  }

  /** The options for a read whose stale data is too old. */
  public ReadOptions fromLeader() {
    return new ReadOptions(Consistency.LEADER, Duration.ZERO, index, maxWait, pretty);
  }

  /** Runs the step once the published state is as new as the client requires. */
  public void whenCurrent(HttpExchange exchange, CatalogAccess catalog, Runnable then) {
    switch (isTooStale(catalog) ? Consistency.LEADER : consistency) {
      case STALE -> then.run();
      case LEADER, CACHED ->
          exchange.after(catalog.current(ReadConsistency.LEASE), _ -> then.run());
      case CONSISTENT -> exchange.after(catalog.current(ReadConsistency.QUORUM), _ -> then.run());
    }
  }

  private static Consistency consistencyOf(Query query, boolean hasMaxStale) {
    boolean stale = query.has("stale");
    boolean consistent = query.has("consistent");
    if (stale && consistent) {
      throw HttpProblem.bad("Cannot specify ?stale with ?consistent, conflicting semantics.");
    }
    if (consistent && query.has("cached")) {
      throw HttpProblem.bad("Cannot specify ?cached with ?consistent, conflicting semantics.");
    }
    if (consistent) {
      return Consistency.CONSISTENT;
    }
    if (stale || hasMaxStale) {
      return Consistency.STALE;
    }
    return query.has("cached") ? Consistency.CACHED : Consistency.LEADER;
  }

  private static long indexOf(Query query) {
    @Nullable Long index = query.unsigned("index");
    if (index == null) {
      return 0;
    }
    // larger than any index can be
    return index < 0 ? Long.MAX_VALUE : index;
  }

  /** The longest wait time, from the client's text. */
  static Duration waitOf(String text) {
    return WaitTime.of(text)
        .orElseThrow(() ->
            HttpProblem.bad(
                "Invalid wait time: \"" + text + "\" is not a duration; write 30s or 5m"));
  }
}
