package io.discovery.cli.services;

import com.fasterxml.jackson.core.type.TypeReference;
import io.discovery.api.model.CatalogJson.HealthJson;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.Response;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Finds the services that would have no healthy instance without this node or instance. */
final class LastInstances {
  /** The warning is not worth a longer delay while the servers do not answer. */
  private static final Duration WAIT = Duration.ofSeconds(2);

  private LastInstances() {}

  /**
   * Returns a warning for each such service; none if the catalog cannot be read.
   *
   * @param other empty for the node of the agent
   * @param serviceId empty for all instances of the node
   */
  static List<String> warnings(ApiClient agent, String other, String serviceId) {
    ApiClient client = agent.withReadTimeout(WAIT);
    try {
      String node = !other.isEmpty() ? other : client.self().config().nodeName();
      Map<String, Named> services =
          other.isEmpty()
              ? client.get("/v1/agent/services").as(new TypeReference<>() {})
              : ofNode(client, other);
      return services.entrySet().stream()
          .filter(each -> serviceId.isEmpty() || each.getKey().equals(serviceId))
          .map(each -> each.getValue().service())
          .distinct()
          .filter(name -> isLast(client, name, node, serviceId))
          .map(name -> "Warning: this removes the last healthy instance of " + name + ".")
          .toList();
    } catch (ApiException e) {
      return List.of();
    }
  }

  private record Named(String service) {}

  private record OfNode(Map<String, Named> services) {}

  private static Map<String, Named> ofNode(ApiClient client, String node) {
    Response answer = client.get(ApiClient.path("/v1/catalog/node/{}", node));
    return answer.text().strip().equals("null") ? Map.of() : answer.as(OfNode.class).services();
  }

  private static boolean isLast(ApiClient client, String name, String node, String serviceId) {
    List<HealthJson> healthy =
        client.get(ApiClient.path("/v1/health/service/{}", name)).list(HealthJson.class).stream()
            .filter(each -> each.checks().stream().noneMatch(it -> it.status().equals("critical")))
            .toList();
    return !healthy.isEmpty()
        && healthy.stream()
            .allMatch(
                each ->
                    each.node().node().equalsIgnoreCase(node)
                        && (serviceId.isEmpty() || each.service().id().equals(serviceId)));
  }
}
