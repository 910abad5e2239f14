package io.discovery.cli.services;

import com.fasterxml.jackson.core.type.TypeReference;
import io.discovery.api.model.CatalogJson.HealthJson;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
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
   * @param serviceId empty for all instances of the node
   */
  static List<String> warnings(ApiClient agent, String serviceId) {
    ApiClient client = agent.withReadTimeout(WAIT);
    try {
      String node = client.self().config().nodeName();
      Map<String, Named> services = client.get("/v1/agent/services").as(new TypeReference<>() {});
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
