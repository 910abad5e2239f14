package io.discovery.migration.consul;

import io.discovery.api.json.Json;
import io.discovery.api.json.Json.OmitEmpty;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.registry.Weights;
import io.discovery.command.Response;
import io.discovery.localstate.CheckOutput;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/**
 * What is copied of Consul's nodes, services and checks. Unlike the records of our API, these have
 * no indexes, so equal content is equal. Consul has accepted the entries, so nothing is refused: a
 * number that DNS cannot carry becomes the nearest one in the mirror.
 */
public interface ConsulJson {
  /** A node. */
  record NodeEntry(
      String id,
      String node,
      String address,
      Map<String, String> taggedAddresses,
      Map<String, String> meta) {
    public Node mirrored() {
      return new Node(node, id, address, new TreeMap<>(taggedAddresses), new TreeMap<>(meta));
    }
  }

  /** A service; proxies and gateways of the service mesh have a kind. */
  record ServiceEntry(
      @OmitEmpty String kind,
      String id,
      String service,
      List<String> tags,
      String address,
      long port,
      @OmitEmpty List<PortEntry> ports,
      Map<String, AddressEntry> taggedAddresses,
      Map<String, String> meta,
      @OmitEmpty @Nullable WeightsEntry weights,
      boolean enableTagOverride) {
    /** Only the default port is registered here, so only that one is copied and compared. */
    public ServiceEntry {
      for (PortEntry each : ports) {
        port = port == 0 && each.Default() ? each.port() : port;
      }
      ports = List.of();
    }

    public Service mirrored() {
      TreeMap<String, ServiceAddress> addresses = new TreeMap<>();
      taggedAddresses.forEach(
          (role, at) -> addresses.put(role, new ServiceAddress(at.address(), srv(at.port()))));
      Weights both =
          weights == null
              ? Weights.DEFAULT
              : new Weights(srv(weights.passing()), srv(weights.warning()));
      return new Service(
          id,
          service,
          tags,
          address,
          srv(port),
          addresses,
          new TreeMap<>(meta),
          both,
          enableTagOverride);
    }
  }

  /** One of the ports that newer versions list instead of a single one. */
  record PortEntry(long port, boolean Default) {}

  /** An address of a service. */
  record AddressEntry(String address, long port) {}

  /** The weights of a service. */
  record WeightsEntry(long passing, long warning) {}

  /** A check. */
  record CheckEntry(
      @OmitEmpty String node,
      String checkId,
      String name,
      String status,
      String notes,
      String output,
      String serviceId,
      String type,
      @OmitEmpty Json.@Nullable Raw definition) {
    public CheckStatus health() {
      return CheckStatus.ofWireName(status).orElse(CheckStatus.CRITICAL);
    }

    /** Without its definition: a monitor that reads it here would compete with the mirror. */
    public Check mirrored() {
      return new Check(
          checkId,
          name,
          health(),
          CheckOutput.head(notes),
          CheckOutput.head(output),
          serviceId,
          "",
          List.of(),
          type,
          Check.NO_DEFINITION);
    }
  }

  /** An element of {@code /v1/health/service}. */
  record InstanceEntry(NodeEntry node, ServiceEntry service, List<CheckEntry> checks) {}

  /** {@code /v1/catalog/node}. */
  record NodeServices(NodeEntry node, Map<String, ServiceEntry> services) {
    /** Empty if the node is unknown. */
    public static Optional<NodeServices> of(Response response) {
      return response.as(new TypeReference<>() {});
    }
  }

  /** The tags by service, from {@code /v1/catalog/services}. */
  static Map<String, List<String>> services(Response response) {
    return response.as(new TypeReference<>() {});
  }

  /** Ports and weights are 16-bit numbers in SRV records. */
  private static int srv(long number) {
    return Math.clamp(number, 0, 0xffff);
  }
}
