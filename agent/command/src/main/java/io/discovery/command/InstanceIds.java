package io.discovery.command;

import io.discovery.api.http.PercentEncoding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import tools.jackson.core.type.TypeReference;

/** Lets the verbs that act on instances take the name of the service, as all other verbs do. */
public final class InstanceIds {
  /** These verbs also work while the servers do not answer. */
  private static final Duration WAIT = Duration.ofSeconds(2);

  private InstanceIds() {}

  private record Named(String service) {}

  private record OfNode(Map<String, Named> services) {}

  /**
   * The instances of a node with this id, or else with this name. If none is known, the result is
   * the given text, which the agent may refuse.
   *
   * @param node empty for that of the agent
   */
  public static List<String> all(ApiClient agent, String node, String given) {
    Map<String, Named> known = instances(agent.withReadTimeout(WAIT), node);
    List<String> named =
        known.entrySet().stream()
            .filter(each -> each.getValue().service().equalsIgnoreCase(given))
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    return known.containsKey(given) || named.isEmpty() ? List.of(given) : named;
  }

  /** Like {@link #all}, but refuses a name that several instances have. */
  public static String one(ApiClient agent, String node, String given) {
    List<String> ids = given.isEmpty() ? List.of(given) : all(agent, node, given);
    if (ids.size() > 1) {
      throw new ApiException(
          "The machine has several instances of %s; specify one of the ids %s."
              .formatted(given, String.join(", ", ids)));
    }
    return ids.getFirst();
  }

  private static Map<String, Named> instances(ApiClient client, String node) {
    try {
      if (node.isEmpty()) {
        return client.get("/v1/agent/services").as(new TypeReference<>() {});
      }
      Response answer = client.get(PercentEncoding.target("/v1/catalog/node/{}", node));
      return answer.text().strip().equals("null") ? Map.of() : answer.as(OfNode.class).services();
    } catch (ApiException e) {
      return Map.of();
    }
  }
}
