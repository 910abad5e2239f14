package io.discovery.federation;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The open connections to one datacenter, the preferred one first. Used by one thread.
 *
 * @param <C> a connection
 */
public final class ConnectionOrder<C> {
  /** A server that has not heard from its leader for this time is avoided, ms. */
  private static final long OUTDATED_MILLIS = 3_000;

  private final Set<C> order = new LinkedHashSet<>();

  /** Adds a connection as the last one. */
  public void add(C connection) {
    order.add(connection);
  }

  /** Removes a closed connection. */
  public void remove(C connection) {
    order.remove(connection);
  }

  /** Moves a connection to the end, because its server has failed or has no leader. */
  public void avoid(C connection) {
    if (order.remove(connection)) {
      order.add(connection);
    }
  }

  /** Avoids a connection if an answer to a poll shows that its server is outdated. */
  public void answered(C connection, List<Update> updates) {
    for (Update each : updates) {
      if (each instanceof Update.Unchanged same && same.currentMillis() < -OUTDATED_MILLIS) {
        avoid(connection);
        return;
      }
    }
  }

  /** Returns the connections in the order in which a request tries them. */
  public List<C> all() {
    return List.copyOf(order);
  }

  /**
   * Returns whether a request without an answer may be sent to the next server. A write that may
   * have arrived is never repeated: its client is told that the result is unknown.
   *
   * @param sent whether a part of the request may have reached the other side
   */
  public static boolean mayRepeat(boolean isRead, boolean sent) {
    return isRead || !sent;
  }
}
