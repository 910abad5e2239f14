package io.discovery.cli.services;

import io.discovery.api.model.InstanceHealthJson;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.MachineSummary;
import java.time.Duration;
import java.util.List;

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
      return MachineSummary.instances(client, node).stream()
          .filter(InstanceHealthJson::healthy)
          .filter(each ->
              serviceId.isEmpty()
                  ? each.healthyElsewhere() == 0
                  : each.id().equals(serviceId) && each.healthyOthers() == 0)
          .map(InstanceHealthJson::service)
          .distinct()
          .map(name -> "Warning: this removes the last healthy instance of " + name + ".")
          .toList();
    } catch (ApiException e) {
      return List.of();
    }
  }
}
