package io.discovery.inventory;

import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Addresses;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * An element of {@code /v1/sd/instances}.
 *
 * @param address of the instance, or else of its node
 * @param health passing, warning, critical, or maintenance, which includes a drain
 * @param healthy whether DNS answers with it
 */
record Member(
    String datacenter,
    String node,
    String nodeAddress,
    Map<String, String> nodeMeta,
    String service,
    String id,
    String address,
    int port,
    List<String> tags,
    Map<String, String> meta,
    String health,
    boolean healthy) {
  /** Any node can register any name and address; a tool gets only those that are nothing else. */
  static boolean isHost(String text) {
    return text.matches("[A-Za-z0-9][A-Za-z0-9_.-]{0,252}")
        || (text.matches("[0-9A-Fa-f:.]+") && Addresses.literal(text) != null);
  }

  /** Whether Ansible means the machine on which it runs by the node's name. */
  boolean isNamedLocalhost() {
    return List.of("localhost", "127.0.0.1", "::1").contains(node.toLowerCase(Locale.ROOT));
  }

  static Member of(String datacenter, Instance instance, boolean healthy) {
    Node node = instance.node().value();
    Service service = instance.service().value();
    return new Member(
        datacenter,
        node.name(),
        node.address(),
        node.meta(),
        service.name(),
        service.id(),
        instance.effectiveAddress(),
        service.port(),
        service.tags(),
        service.meta(),
        InstanceSelection.isOutOfService(instance) ? "maintenance" : instance.status().wireName(),
        healthy);
  }

  /** The same, with the equal values of other members: most values of a fleet repeat. */
  Member sharing(Map<Object, Object> known) {
    return new Member(
        shared(datacenter, known),
        shared(node, known),
        shared(nodeAddress, known),
        shared(nodeMeta, known),
        shared(service, known),
        shared(id, known),
        shared(address, known),
        port,
        shared(tags, known),
        shared(meta, known),
        shared(health, known),
        healthy);
  }

  @SuppressWarnings("unchecked") // equal values have the same type
  private static <T> T shared(T value, Map<Object, Object> known) {
    return (T) known.computeIfAbsent(value, _ -> value);
  }

  /** A name that Prometheus takes in a label, and Ansible as a group. */
  static String word(String text) {
    return text.replaceAll("\\W", "_");
  }
}
