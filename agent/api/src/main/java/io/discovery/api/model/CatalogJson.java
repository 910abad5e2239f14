package io.discovery.api.model;

import io.discovery.api.json.Json;
import io.discovery.api.json.Json.NullIfEmpty;
import io.discovery.api.json.Json.OmitEmpty;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.registry.Weights;
import io.discovery.catalog.values.Versioned;
import io.discovery.document.Durations;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.definition.CheckDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Nodes, services and checks. */
public interface CatalogJson {
  /** An element of {@code /v1/catalog/nodes}. */
  record NodeJson(
      String id,
      String node,
      String address,
      String datacenter,
      @NullIfEmpty Map<String, String> taggedAddresses,
      @NullIfEmpty Map<String, String> meta,
      long createIndex,
      long modifyIndex) {
    public static NodeJson of(String datacenter, Versioned<Node> entry) {
      Node node = entry.value();
      return new NodeJson(
          node.id(),
          node.name(),
          node.address(),
          datacenter,
          node.taggedAddresses(),
          node.meta(),
          entry.createIndex(),
          entry.modifyIndex());
    }
  }

  /** A service in the catalog, without its node. */
  record ServiceJson(
      String id,
      String service,
      List<String> tags,
      String address,
      @OmitEmpty Map<String, ServiceAddress> taggedAddresses,
      @NullIfEmpty Map<String, String> meta,
      int port,
      Weights weights,
      boolean enableTagOverride,
      Proxy proxy,
      Empty connect,
      long createIndex,
      long modifyIndex) {
    public static ServiceJson of(Versioned<Service> entry) {
      Service service = entry.value();
      return new ServiceJson(
          service.id(),
          service.name(),
          service.tags(),
          service.address(),
          service.taggedAddresses(),
          service.meta(),
          service.port(),
          service.weights(),
          service.enableTagOverride(),
          Proxy.NONE,
          Empty.NONE,
          entry.createIndex(),
          entry.modifyIndex());
    }
  }

  /** A service in the form that its agent shows. */
  record LocalServiceJson(
      String id,
      String service,
      List<String> tags,
      Map<String, String> meta,
      int port,
      String address,
      @OmitEmpty Map<String, ServiceAddress> taggedAddresses,
      Weights weights,
      boolean enableTagOverride,
      @OmitEmpty String contentHash) {
    public static LocalServiceJson of(Service service, String hash) {
      return new LocalServiceJson(
          service.id(),
          service.name(),
          service.tags(),
          service.meta(),
          service.port(),
          service.address(),
          service.taggedAddresses(),
          service.weights(),
          service.enableTagOverride(),
          hash);
    }
  }

  /** An element of {@code /v1/catalog/service}: an instance and its node as one flat object. */
  record InstanceJson(
      String id,
      String node,
      String address,
      String datacenter,
      @NullIfEmpty Map<String, String> taggedAddresses,
      @NullIfEmpty Map<String, String> nodeMeta,
      String serviceKind,
      String serviceId,
      String serviceName,
      List<String> serviceTags,
      String serviceAddress,
      @OmitEmpty Map<String, ServiceAddress> serviceTaggedAddresses,
      Weights serviceWeights,
      Map<String, String> serviceMeta,
      int servicePort,
      boolean serviceEnableTagOverride,
      Proxy serviceProxy,
      Empty serviceConnect,
      long createIndex,
      long modifyIndex) {
    public static InstanceJson of(String datacenter, Instance instance) {
      Node node = instance.node().value();
      Service service = instance.service().value();
      return new InstanceJson(
          node.id(),
          node.name(),
          node.address(),
          datacenter,
          node.taggedAddresses(),
          node.meta(),
          "",
          service.id(),
          service.name(),
          service.tags(),
          service.address(),
          service.taggedAddresses(),
          service.weights(),
          service.meta(),
          service.port(),
          service.enableTagOverride(),
          Proxy.NONE,
          Empty.NONE,
          instance.service().createIndex(),
          instance.service().modifyIndex());
    }
  }

  /** A check. Its definition is what a client has registered with it in the catalog. */
  record CheckJson(
      String node,
      String checkId,
      String name,
      String status,
      String notes,
      String output,
      String serviceId,
      String serviceName,
      List<String> serviceTags,
      String type,
      @OmitEmpty String interval,
      @OmitEmpty String timeout,
      Json.Raw definition,
      long createIndex,
      long modifyIndex) {
    /** Without the secrets of the definition. */
    public static CheckJson of(String node, Versioned<Check> entry) {
      return of(node, entry, /* withSecrets= */ false);
    }

    /** A check in the state of its agent, which has no indexes but knows when the check runs. */
    public static CheckJson ofLocal(String node, Check check, LocalView view) {
      CheckDefinition definition = view.definitions().get(check.id());
      boolean runs = definition != null && definition.kind().runs();
      return of(
          node, new Versioned<>(check, 0, 0), /* withSecrets= */ false, runs ? definition : null);
    }

    public static CheckJson of(String node, Versioned<Check> entry, boolean withSecrets) {
      return of(node, entry, withSecrets, null);
    }

    private static CheckJson of(
        String node, Versioned<Check> entry, boolean withSecrets, @Nullable CheckDefinition run) {
      Check check = entry.value();
      String stored = check.externalDefinition();
      String shown = withSecrets ? stored : ExternalDefinition.withoutSecrets(stored);
      return new CheckJson(
          node,
          check.id(),
          check.name(),
          check.status().wireName(),
          check.notes(),
          check.output(),
          check.serviceId(),
          check.serviceName(),
          check.serviceTags(),
          check.type(),
          run == null ? "" : Durations.format(run.interval()),
          run == null ? "" : Durations.format(run.timeout()),
          new Json.Raw(shown.isEmpty() ? "{}" : shown),
          entry.createIndex(),
          entry.modifyIndex());
    }
  }

  /**
   * An element of {@code /v1/health/service}.
   *
   * @param Protected whether the instance is unhealthy, but returned because too few are healthy.
   *     Clients of Consul ignore this member
   */
  record HealthJson(
      NodeJson node,
      ServiceJson service,
      List<CheckJson> checks,
      // In lower case, the name is a keyword of Java.
      @OmitEmpty boolean Protected) {
    public static HealthJson of(String datacenter, Instance instance, boolean isProtected) {
      List<CheckJson> checks = new ArrayList<>();
      for (var each : DrainCheck.addedToStored(instance.service().value(), instance.checks())) {
        checks.add(CheckJson.of(instance.node().value().name(), each));
      }
      return new HealthJson(
          NodeJson.of(datacenter, instance.node()),
          ServiceJson.of(instance.service()),
          checks,
          isProtected);
    }
  }

  /** An element of {@code /v1/health/service} with {@code brief}: where the instance is. */
  record BriefHealthJson(BriefNodeJson node, BriefServiceJson service) {
    public static BriefHealthJson of(HealthJson whole) {
      NodeJson node = whole.node();
      ServiceJson service = whole.service();
      return new BriefHealthJson(
          new BriefNodeJson(node.node(), node.address(), node.datacenter()),
          new BriefServiceJson(service.id(), service.tags(), service.address(), service.port()));
    }
  }

  /** The name and address of a node. */
  record BriefNodeJson(String node, String address, String datacenter) {}

  /** The id, tags and address of a service. */
  record BriefServiceJson(String id, List<String> tags, String address, int port) {}

  /** {@code /v1/catalog/node}: a node and its services by id. */
  record NodeServicesJson(NodeJson node, Map<String, ServiceJson> services) {}

  /** {@code /v1/catalog/node-services}. */
  record NodeServiceListJson(@Nullable NodeJson node, @Nullable List<ServiceJson> services) {}

  /** What Consul's service mesh fills in. Clients decode it, so it is present and empty. */
  record Proxy(Empty meshGateway, Empty expose) {
    static final Proxy NONE = new Proxy(Empty.NONE, Empty.NONE);
  }

  /** An object without members. */
  record Empty() {
    static final Empty NONE = new Empty();
  }
}
