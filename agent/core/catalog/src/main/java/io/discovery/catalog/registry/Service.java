package io.discovery.catalog.registry;

import io.discovery.catalog.values.SortedMaps;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * One instance of a service on one node.
 *
 * @param id unique on its node
 * @param name name of the service, compared without regard to case
 * @param tags in the order given; the definition parser prevents duplicates
 * @param address empty: the address of the node applies
 * @param port 0: none
 * @param taggedAddresses further addresses by role
 * @param weights SRV weights by health
 * @param enableTagOverride whether other clients may change the tags through the catalog
 */
public record Service(
    String id,
    String name,
    List<String> tags,
    String address,
    int port,
    SortedMap<String, ServiceAddress> taggedAddresses,
    SortedMap<String, String> meta,
    Weights weights,
    boolean enableTagOverride) {

  public Service {
    tags = List.copyOf(tags);
    taggedAddresses = SortedMaps.copy(taggedAddresses);
    meta = SortedMaps.copy(meta);
  }

  /** The same instance with other weights. */
  public Service withWeights(Weights others) {
    return new Service(
        id, name, tags, address, port, taggedAddresses, meta, others, enableTagOverride);
  }

  /** An instance with no address of its own, no meta and weights of 1. */
  public static Service of(String id, String name, int port, String... tags) {
    return new Service(
        id,
        name,
        List.of(tags),
        "",
        port,
        SortedMaps.copy(Map.of()),
        SortedMaps.copy(Map.of()),
        Weights.DEFAULT,
        false);
  }
}
