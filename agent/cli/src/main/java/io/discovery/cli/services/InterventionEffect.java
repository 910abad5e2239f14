package io.discovery.cli.services;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.AgentJson.SelfJson;
import io.discovery.api.model.CatalogJson.CheckJson;
import io.discovery.api.model.CatalogJson.HealthJson;
import io.discovery.catalog.registry.Check;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.Deadline;
import io.discovery.command.Response;
import io.discovery.localstate.intervention.Intervention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/**
 * What clients see of a maintenance or drain that an agent has just begun or ended. The agent
 * accepts the change even while no server takes writes, and another intervention may still keep the
 * instance out. Nothing is said about what the caller may not read.
 */
final class InterventionEffect {
  /** How long the catalog may take to show the change; an election takes less. */
  private static final Duration WAIT = Duration.ofSeconds(5);

  /** HAProxy divides an SRV weight by this number, and rounds up. */
  private static final int HAPROXY_STEP = 256;

  private static final int SERVER_ERROR = 500;

  private final ApiClient client;
  private final Intervention.Key key;
  private final String node;
  private @Nullable Map<String, CheckJson> localChecks;

  InterventionEffect(ApiClient client, Intervention.Key key) {
    this.client = client.withReadTimeout(WAIT);
    this.key = key;
    SelfJson self = readable(this.client::self);
    node = self == null ? "" : self.config().nodeName();
    localChecks = readable(this::localChecks);
  }

  private static <T> @Nullable T readable(Supplier<T> request) {
    try {
      return request.get();
    } catch (ApiException e) {
      return null;
    }
  }

  private Map<String, CheckJson> localChecks() {
    return client.get("/v1/agent/checks").as(new TypeReference<>() {});
  }

  private @Nullable CheckJson local(Intervention.Key of) {
    return localChecks == null ? null : localChecks.get(of.checkId());
  }

  /** Waits until the catalog shows the change. Returns why it does not, or an empty text. */
  String awaitCatalog() {
    if (node.isEmpty() || localChecks == null || new Deadline(WAIT).until(this::isInCatalog)) {
      return "";
    }
    return "The agent has stored the change, but the servers do not have it yet, so"
        + " clients do not see it. The agent sends the change as soon as it can. Check"
        + " the servers with: discovery operator raft list-peers";
  }

  private boolean isInCatalog() {
    Response answer = client.send("GET", "/v1/health/node/" + PercentEncoding.encode(node));
    if (answer.status() != 200) {
      return answer.status() < SERVER_ERROR;
    }
    List<CheckJson> checks = answer.list(CheckJson.class);
    // Meanwhile it may have expired, or another operator may have changed it.
    localChecks = localChecks();
    CheckJson wanted = local(key);
    for (CheckJson each : checks) {
      if (each.checkId().equals(key.checkId())) {
        return wanted != null && wanted.output().equals(each.output());
      }
    }
    // The node of an agent has a check, unless it is hidden from the caller.
    return wanted == null
        || checks.stream().noneMatch(each -> each.checkId().equals(Check.SERF_HEALTH));
  }

  /** Sentences about the other interventions that still apply to the service. */
  List<String> remaining() {
    List<String> found = new ArrayList<>();
    if (key.serviceId().isEmpty()) {
      return found;
    }
    List<Intervention.Key> others =
        List.of(
            new Intervention.Key(Intervention.Kind.MAINTENANCE, ""),
            new Intervention.Key(Intervention.Kind.MAINTENANCE, key.serviceId()),
            new Intervention.Key(Intervention.Kind.WEIGHT, key.serviceId()));
    for (Intervention.Key other : others) {
      CheckJson check = local(other);
      if (check != null) {
        found.add(
            "The %s still has a drain or maintenance: \"%s\". To end it, run \"discovery %s\" with -disable."
                .formatted(
                    other.serviceId().isEmpty() ? "node" : "service",
                    check.output(),
                    other.kind() == Intervention.Kind.WEIGHT ? "drain" : "maint"));
      }
    }
    return found;
  }

  /** Why this weight does not lower the instance's share of the traffic, or an empty text. */
  String whyIneffective(int weight) {
    int highest = highestOtherWeight();
    if (highest == 0) {
      return "";
    }
    if (weight >= highest) {
      return ("This does not lower the instance's share of the traffic: -weight must be lower than"
              + " the weight of the other instances, which is at most %d. If necessary, raise"
              + " \"weights\" in the service's definitions, for example to 25600.")
          .formatted(highest);
    }
    if (Math.ceilDiv(weight, HAPROXY_STEP) == Math.ceilDiv(highest, HAPROXY_STEP)) {
      return ("HAProxy divides SRV weights by %d and rounds up, so it treats this instance (weight"
              + " %d) the same as an instance with weight %d. Use multiples of %1$d: for"
              + " example, set \"weights\" to 25600 in the service's definitions, and drain"
              + " with -weight=2560.")
          .formatted(HAPROXY_STEP, weight, highest);
    }
    return "";
  }

  /** Of the healthy instances of the service; 0 if no other one is known. */
  private int highestOtherWeight() {
    CheckJson check = local(key);
    if (check == null || node.isEmpty()) {
      return 0;
    }
    String path = PercentEncoding.target("/v1/health/service/{}?passing", check.serviceName());
    List<HealthJson> healthy = readable(() -> client.get(path).list(HealthJson.class));
    int highest = 0;
    for (HealthJson each : healthy == null ? List.<HealthJson>of() : healthy) {
      boolean own =
          each.node().node().equalsIgnoreCase(node) && each.service().id().equals(key.serviceId());
      if (!own) {
        highest = Math.max(highest, each.service().weights().passing());
      }
    }
    return highest;
  }
}
