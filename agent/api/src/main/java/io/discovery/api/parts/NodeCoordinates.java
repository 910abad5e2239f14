package io.discovery.api.parts;

import io.discovery.catalog.NodeCoordinate;
import io.discovery.catalog.NodeEntry;
import io.discovery.gossip.message.Coordinate;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/**
 * Coordinates of nodes in a space whose distances are round trip times: those of members from
 * gossip, those of other nodes from the catalog. Any thread.
 */
public record NodeCoordinates(AgentParts agent) {
  /** All known coordinates by node name; fails without gossip. */
  public CompletionStage<SortedMap<String, Coordinate>> known() {
    return agent
        .gossip()
        .coordinates()
        .thenApply(
            found -> {
              for (NodeEntry each : agent.state().registry().nodes().values()) {
                NodeCoordinate stored = each.coordinate();
                if (stored != null) {
                  found.putIfAbsent(each.node().value().name(), coordinate(stored));
                }
              }
              return found;
            });
  }

  private static Coordinate coordinate(NodeCoordinate stored) {
    return new Coordinate(
        stored.vector().stream().mapToDouble(Double::doubleValue).toArray(),
        stored.error(),
        stored.adjustment(),
        stored.height());
  }
}
