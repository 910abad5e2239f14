package io.discovery.api;

import io.discovery.catalog.Check;
import io.discovery.catalog.Instance;
import io.discovery.catalog.Node;
import io.discovery.catalog.Service;
import io.discovery.catalog.ServiceAddress;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.Weights;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;

/**
 * JSON forms of catalog objects. Names, order, and the choice between {@code null}, {@code []} and
 * {@code {}} for empty values are those of Consul 1.8.
 */
final class CatalogShapes {
  private CatalogShapes() {}

  /** A node, in the form of {@code /v1/catalog/nodes} and {@code /v1/health/service}. */
  static void node(JsonText out, String datacenter, Versioned<Node> versioned) throws IOException {
    Node node = versioned.value();
    out.object()
        .text("ID", node.id())
        .text("Node", node.name())
        .text("Address", node.address())
        .text("Datacenter", datacenter)
        .textsOrNull("TaggedAddresses", node.taggedAddresses())
        .textsOrNull("Meta", node.meta());
    versions(out, versioned).end();
  }

  /** A service; the node that it runs on is written separately. */
  static void service(JsonText out, Versioned<Service> versioned) throws IOException {
    Service service = versioned.value();
    out.object()
        .text("ID", service.id())
        .text("Service", service.name())
        .texts("Tags", service.tags())
        .text("Address", service.address());
    addresses(out, "TaggedAddresses", service.taggedAddresses());
    out.textsOrNull("Meta", service.meta()).number("Port", service.port());
    weights(out, "Weights", service.weights());
    out.flag("EnableTagOverride", service.enableTagOverride());
    mesh(out, "Proxy", "Connect");
    versions(out, versioned).end();
  }

  /** An instance and its node as one flat object, in the form of {@code /v1/catalog/service}. */
  static void instance(JsonText out, String datacenter, Instance instance) throws IOException {
    Node node = instance.node().value();
    Service service = instance.service().value();
    out.object()
        .text("ID", node.id())
        .text("Node", node.name())
        .text("Address", node.address())
        .text("Datacenter", datacenter)
        .textsOrNull("TaggedAddresses", node.taggedAddresses())
        .textsOrNull("NodeMeta", node.meta())
        .text("ServiceKind", "")
        .text("ServiceID", service.id())
        .text("ServiceName", service.name())
        .texts("ServiceTags", service.tags())
        .text("ServiceAddress", service.address());
    addresses(out, "ServiceTaggedAddresses", service.taggedAddresses());
    weights(out, "ServiceWeights", service.weights());
    out.texts("ServiceMeta", service.meta())
        .number("ServicePort", service.port())
        .flag("ServiceEnableTagOverride", service.enableTagOverride());
    mesh(out, "ServiceProxy", "ServiceConnect");
    versions(out, instance.service()).end();
  }

  /** A check on that node, without the secrets of its {@link ExternalDefinition}. */
  static void check(JsonText out, String node, Versioned<Check> versioned) throws IOException {
    check(out, node, versioned, /* withSecrets= */ false);
  }

  static void check(JsonText out, String node, Versioned<Check> versioned, boolean withSecrets)
      throws IOException {
    check(out, node, versioned.value(), withSecrets);
    versions(out, versioned).end();
  }

  /** A check in the state of the agent itself, which has no indexes. */
  static void localCheck(JsonText out, String node, Check check) throws IOException {
    check(out, node, check, /* withSecrets= */ false);
    out.number("CreateIndex", 0).number("ModifyIndex", 0).end();
  }

  private static void check(JsonText out, String node, Check check, boolean withSecrets)
      throws IOException {
    out.object()
        .text("Node", node)
        .text("CheckID", check.id())
        .text("Name", check.name())
        .text("Status", check.status().wireName())
        .text("Notes", check.notes())
        .text("Output", check.output())
        .text("ServiceID", check.serviceId())
        .text("ServiceName", check.serviceName())
        .texts("ServiceTags", check.serviceTags())
        .text("Type", check.type())
        .name("Definition");
    if (check.externalDefinition().isEmpty()) {
      out.object().end();
    } else {
      String stored = check.externalDefinition();
      String shown = withSecrets ? stored : ExternalDefinition.withoutSecrets(stored);
      out.raw(shown.getBytes(StandardCharsets.UTF_8));
    }
  }

  /**
   * A service in the form that the agent itself shows; the object is left open for more members.
   */
  static JsonText openLocalService(JsonText out, Service service) throws IOException {
    out.object()
        .text("ID", service.id())
        .text("Service", service.name())
        .texts("Tags", service.tags())
        .texts("Meta", service.meta())
        .number("Port", service.port())
        .text("Address", service.address());
    addresses(out, "TaggedAddresses", service.taggedAddresses());
    weights(out, "Weights", service.weights());
    return out.flag("EnableTagOverride", service.enableTagOverride());
  }

  private static void addresses(
      JsonText out, String name, SortedMap<String, ServiceAddress> addresses) throws IOException {
    if (addresses.isEmpty()) {
      return;
    }
    out.name(name).object();
    for (Map.Entry<String, ServiceAddress> address : addresses.entrySet()) {
      out.name(address.getKey())
          .object()
          .text("Address", address.getValue().address())
          .number("Port", address.getValue().port())
          .end();
    }
    out.end();
  }

  private static void weights(JsonText out, String name, Weights weights) throws IOException {
    out.name(name)
        .object()
        .number("Passing", weights.passing())
        .number("Warning", weights.warning())
        .end();
  }

  /**
   * The members that Consul's service mesh fills in. Clients decode them, so they are present and
   * empty.
   */
  private static void mesh(JsonText out, String proxy, String connect) throws IOException {
    out.name(proxy).object();
    out.name("MeshGateway").object().end();
    out.name("Expose").object().end();
    out.end().name(connect).object().end();
  }

  private static JsonText versions(JsonText out, Versioned<?> versioned) throws IOException {
    return out.number("CreateIndex", versioned.createIndex())
        .number("ModifyIndex", versioned.modifyIndex());
  }
}
