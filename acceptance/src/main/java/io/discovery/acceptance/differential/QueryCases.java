package io.discovery.acceptance.differential;

import java.io.IOException;

/** Prepared queries, events and coordinates. */
final class QueryCases implements Cases {
  private final PreparedQueryCases queries = new PreparedQueryCases();
  private final EventCases events = new EventCases();
  private final CoordinateCases coordinates = new CoordinateCases();

  @Override
  public void prepare(Peers peers) throws IOException {
    queries.prepare(peers);
    events.prepare(peers);
    coordinates.prepare(peers);
  }

  @Override
  public void run(Peers peers, Case current) throws IOException {
    Cases chosen = current.chance(70) ? queries : current.chance(50) ? events : coordinates;
    chosen.run(peers, current);
  }

  /** Writes JSON with single quotes to both servers. */
  static void store(Peers peers, String path, String body) throws IOException {
    for (Peers.Peer each : peers.both()) {
      each.http().put(path, body.replace('\'', '"')).requireSuccess();
    }
  }
}
