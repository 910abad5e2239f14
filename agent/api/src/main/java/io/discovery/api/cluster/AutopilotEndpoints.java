package io.discovery.api.cluster;

import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.OperatorJson.AutopilotJson;
import io.discovery.api.model.OperatorJson.AutopilotServer;
import io.discovery.api.model.OperatorJson.AutopilotStateJson;
import io.discovery.api.model.OperatorJson.ClusterHealthJson;
import io.discovery.api.model.OperatorJson.ServerHealth;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.ServerView;
import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.Command;
import io.discovery.catalog.values.Versioned;
import io.discovery.document.Durations;
import io.discovery.document.Fields;
import io.discovery.document.Problem;
import io.discovery.raft.persistent.Configuration;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * {@code /v1/operator/autopilot}: the settings by which the leader manages the servers, and the
 * health of each server.
 */
public record AutopilotEndpoints(AgentParts agent) implements Endpoints {
  /** Largest body, bytes: all settings together have some hundred. */
  private static final int MAX_BODY = 64 << 10;

  private static final String UNREADABLE = "Error parsing autopilot config: ";

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/operator/autopilot/", Route.Scope.CLUSTER)
        .get(
            "configuration",
            Permission.OPERATOR_READ,
            this::configuration,
            "Autopilot's settings for managing servers.")
        .put(
            "configuration",
            Permission.OPERATOR_WRITE,
            this::configure,
            "Changes autopilot's settings.")
        .get("health", Permission.OPERATOR_READ, this::health, "Health of each server.")
        .get("state", Permission.OPERATOR_READ, this::state, "Health and role of each server.");
  }

  private Versioned<AutopilotSettings> current() {
    Versioned<AutopilotSettings> stored = agent.state().autopilot();
    return stored == null ? new Versioned<>(agent.servers().autopilotSettings(), 0, 0) : stored;
  }

  private void configuration(HttpExchange exchange) {
    Versioned<AutopilotSettings> current = current();
    AutopilotSettings s = current.value();
    exchange.json(
        new AutopilotJson(
            s.cleanupDeadServers(),
            Durations.format(s.lastContactThreshold()),
            s.maxTrailingLogs(),
            s.minQuorum(),
            Durations.format(s.serverStabilizationTime()),
            "",
            false,
            "",
            current.createIndex(),
            current.modifyIndex()));
  }

  /** Changes the settings. Keys that the body omits keep their values. */
  private void configure(HttpExchange exchange) {
    OptionalLong cas = exchange.query().unsignedOfWrite("cas");
    exchange.body(
        MAX_BODY,
        body -> {
          AutopilotSettings settings =
              BodyProblems.read(body, this::unreadable, this::unreadable, this::read);
          exchange.write(
              agent.catalog(), new Command.AutopilotSet(settings, cas), HttpProblem::bad);
        });
  }

  private AutopilotSettings read(Fields given) {
    AutopilotSettings before = current().value();
    return new AutopilotSettings(
        given.bool("CleanupDeadServers", before.cleanupDeadServers()),
        given.duration("LastContactThreshold", before.lastContactThreshold()),
        given.integer("MaxTrailingLogs", before.maxTrailingLogs(), 0, Integer.MAX_VALUE),
        Math.toIntExact(
            given.integer("MinQuorum", before.minQuorum(), 0, Configuration.MAX_VOTERS)),
        given.duration("ServerStabilizationTime", before.serverStabilizationTime()));
  }

  private HttpProblem unreadable(List<Problem> problems) {
    return HttpProblem.bad(UNREADABLE + BodyProblems.of(problems).responseText());
  }

  private void health(HttpExchange exchange) {
    exchange.after(agent.servers().health(), found -> report(exchange, summary(found)));
  }

  private void state(HttpExchange exchange) {
    exchange.after(agent.servers().health(), found -> exchange.json(state(summary(found))));
  }

  private AutopilotStateJson state(ClusterHealthJson health) {
    Map<String, AutopilotServer> servers = new TreeMap<>();
    health.servers().forEach(each -> servers.put(each.id(), state(each)));
    return new AutopilotStateJson(
        health.healthy(),
        health.failureTolerance(),
        health.failureTolerance(),
        servers,
        ids(health, ServerHealth::leader).findFirst().orElse(""),
        ids(health, ServerHealth::voter).toList());
  }

  private static Stream<String> ids(ClusterHealthJson health, Predicate<ServerHealth> wanted) {
    return health.servers().stream().filter(wanted).map(ServerHealth::id);
  }

  private AutopilotServer state(ServerHealth server) {
    String role = server.voter() ? "voter" : "non-voter";
    return new AutopilotServer(
        server.id(),
        server.name(),
        server.address(),
        server.serfStatus(),
        server.version(),
        server.lastContact(),
        server.lastTerm(),
        server.lastIndex(),
        server.healthy(),
        server.stableSince(),
        false,
        server.leader() ? "leader" : role,
        agent
            .state()
            .registry()
            .node(server.name())
            .<Map<String, String>>map(entry -> entry.node().value().meta())
            .orElse(Map.of()),
        "voter");
  }

  private ClusterHealthJson summary(List<ServerView.Health> found) {
    long voters = found.stream().filter(each -> each.server().votes()).count();
    long healthy = found.stream().filter(each -> each.server().votes() && each.healthy()).count();
    Map<String, String> versions = agent.info().versions();
    return new ClusterHealthJson(
        !found.isEmpty() && found.stream().allMatch(ServerView.Health::healthy),
        Math.max(0, healthy - (voters / 2 + 1)),
        found.stream().map(each -> json(each, versions)).toList());
  }

  private static void report(HttpExchange exchange, ClusterHealthJson json) {
    boolean all = json.healthy();
    // Status and content type are Consul's: probes distinguish the two answers by them.
    ResponseContent.Kind kind = all ? ResponseContent.Kind.JSON : ResponseContent.Kind.PLAIN;
    exchange.answer(
        ResponseContent.json(all ? 200 : 429, kind, json, exchange.query().has("pretty")));
  }

  private ServerHealth json(ServerView.Health health, Map<String, String> versions) {
    ServerView.Server server = health.server();
    Duration silent = health.lastContact().isNegative() ? Duration.ZERO : health.lastContact();
    Instant since = Instant.now().minus(health.since()).truncatedTo(ChronoUnit.SECONDS);
    return new ServerHealth(
        server.id(),
        server.node(),
        server.address(),
        server.alive() ? "alive" : "failed",
        versions.getOrDefault(server.node(), agent.info().identity().version()),
        server.leads(),
        Durations.format(silent),
        agent.catalog().published().term(),
        health.lastIndex(),
        health.healthy(),
        server.votes(),
        since.toString());
  }
}
