package io.discovery.simulator.bootstrap;

import io.discovery.raft.bootstrap.PeerStatus;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A query, an answer, or a refused connection.
 *
 * @param run the process that sent the query
 * @param address the address that it queried
 * @param query whether this is the query
 * @param status the sender's status; null if the connection was refused
 */
record Packet(long run, String address, boolean query, @Nullable PeerStatus status) {
  @Override
  public String toString() {
    String what = query ? "query" : "answer";
    return status == null ? "refused" : what + " " + of(status);
  }

  private static String of(PeerStatus g) {
    String plan =
        g.promise() == null
            ? "free"
            : "promise=%s/%d accepted=%d"
                .formatted(id(g.promise().proposer()), g.promise().number(), g.promised().size());
    return "%s %s refused=%d%s"
        .formatted(
            id(g.self()), plan, g.refused().size(), g.cluster() == null ? "" : " " + g.cluster());
  }

  static String id(UUID id) {
    return id.toString().substring(0, 4);
  }
}
