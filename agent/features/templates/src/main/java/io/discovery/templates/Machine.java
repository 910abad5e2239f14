package io.discovery.templates;

import io.discovery.api.json.Json;
import io.discovery.api.model.AgentJson.SelfJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.command.ApiClient;
import io.discovery.command.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What a template knows of the agent that renders it.
 *
 * @param node empty if the agent does not show it to this client
 * @param onlyPassing whether its DNS leaves out instances with a warning
 * @param datacenters all known ones, sorted
 * @param slowNames the host names that resolve slowly, with their last address or an empty one
 */
record Machine(
    String node,
    String address,
    String datacenter,
    Map<String, String> meta,
    boolean onlyPassing,
    List<String> datacenters,
    Map<String, String> slowNames) {
  static Machine of(AgentParts agent, Map<String, String> slowNames) {
    List<String> all =
        Stream.concat(Stream.of(agent.datacenter()), otherDatacenters(agent).stream())
            .sorted()
            .toList();
    return new Machine(
        agent.node(),
        agent.info().self().addr(),
        agent.datacenter(),
        agent.info().meta(),
        agent.settings().page().onlyPassing(),
        all,
        slowNames);
  }

  static Machine of(ApiClient client, List<Follower.State> templates) {
    List<String> known = client.get("/v1/catalog/datacenters").list(String.class);
    List<String> all = known.stream().sorted().toList();
    // Most templates need nothing of it, so a token without agent:read may still render them.
    Response answer = client.send("GET", "/v1/agent/self").okOr(403);
    if (answer.status() == 403) {
      return new Machine("", "", known.getFirst(), Map.of(), false, all, Map.of());
    }
    SelfJson self = answer.as(SelfJson.class);
    return new Machine(
        self.config().nodeName(),
        self.member().addr(),
        known.getFirst(),
        self.meta(),
        Objects.equals(self.debugConfig().get("DNSOnlyPassing"), new Json.Raw("true")),
        all,
        slowNames(templates));
  }

  /** Nearest first. */
  static List<String> otherDatacenters(AgentParts agent) {
    return agent.datacenters().nearestFirst().stream().map(KnownDatacenter::name).toList();
  }

  private static Map<String, String> slowNames(List<Follower.State> templates) {
    Map<String, String> names = new HashMap<>();
    templates.forEach(each -> names.putAll(each.slowNames()));
    return names;
  }
}
