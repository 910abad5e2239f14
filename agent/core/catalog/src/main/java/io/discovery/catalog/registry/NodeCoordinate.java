package io.discovery.catalog.registry;

import java.util.List;

/**
 * Network coordinate of a node: distances between coordinates are round-trip times. The catalog
 * contains only coordinates of nodes without an agent, which clients have reported. Members of the
 * datacenter exchange their own coordinates by gossip.
 *
 * @param vector seconds in each dimension
 * @param error estimated error, as a fraction of a distance
 * @param adjustment added to each distance, seconds
 * @param height round-trip time between the node and the coordinate space, seconds
 */
public record NodeCoordinate(List<Double> vector, double error, double adjustment, double height) {
  public NodeCoordinate {
    vector = List.copyOf(vector);
  }
}
