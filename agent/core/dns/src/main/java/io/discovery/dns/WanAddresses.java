package io.discovery.dns;

import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.values.Addresses;
import io.discovery.catalog.values.Versioned;
import io.discovery.dns.wire.WireName;
import java.net.InetAddress;
import java.util.stream.Stream;

/** Nodes and instances with the address and port that an SRV record gives to another datacenter. */
public final class WanAddresses {
  private WanAddresses() {}

  /** The node with its WAN address. */
  public static Versioned<Node> of(Versioned<Node> stored) {
    Node node = stored.value();
    String address = text(Endpoint.of(node, /* wan= */ true), spellings(node), node.address());
    return new Versioned<>(
        new Node(node.name(), node.id(), address, node.taggedAddresses(), node.meta()),
        stored.createIndex(),
        stored.modifyIndex());
  }

  /** The instance and its node with their WAN addresses. */
  public static Instance of(Instance instance) {
    Versioned<Service> stored = instance.service();
    Service service = stored.value();
    Endpoint wan = Endpoint.of(instance, /* wan= */ true, null);
    Stream<String> spellings =
        Stream.concat(
            Stream.of(service.address()),
            service.taggedAddresses().values().stream().map(ServiceAddress::address));
    Service translated =
        new Service(
            service.id(),
            service.name(),
            service.tags(),
            wan.ofNode() ? "" : text(wan, spellings, service.address()),
            Endpoint.port(service, /* wan= */ true),
            service.taggedAddresses(),
            service.meta(),
            service.weights(),
            service.enableTagOverride());
    return new Instance(
        of(instance.node()),
        new Versioned<>(translated, stored.createIndex(), stored.modifyIndex()),
        instance.checks());
  }

  private static Stream<String> spellings(Node node) {
    return Stream.concat(Stream.of(node.address()), node.taggedAddresses().values().stream());
  }

  /** The address as it was registered, because the JDK writes IPv6 addresses in another form. */
  private static String text(Endpoint of, Stream<String> spellings, String otherwise) {
    InetAddress address = of.primary();
    WireName alias = of.alias();
    return spellings
        .filter(each ->
            address != null
                ? address.equals(Addresses.literal(each))
                : alias != null && alias.equals(WireName.of(each)))
        .findFirst()
        .orElse(otherwise);
  }
}
