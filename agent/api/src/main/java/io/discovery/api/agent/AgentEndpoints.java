package io.discovery.api.agent;

import io.discovery.acl.Requirement;
import io.discovery.api.cluster.DatacenterEndpoints;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.AgentJson.CoordinateJson;
import io.discovery.api.model.AgentJson.DefinitionsJson;
import io.discovery.api.model.AgentJson.Identity;
import io.discovery.api.model.AgentJson.MemberJson;
import io.discovery.api.model.AgentJson.QuarantinedFile;
import io.discovery.api.model.AgentJson.SelfJson;
import io.discovery.api.parts.AgentInfo;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Lifecycle;
import io.discovery.catalog.acl.AclRule.Resource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** {@code /v1/agent}: the agent itself, its members, and its lifecycle. */
public record AgentEndpoints(AgentParts agent) implements Endpoints {
  /** Number of quarantined files that the answer to a reload names. */
  private static final int QUARANTINED_NAMED = 20;

  /** Number of quarantined files listed with their problems; the others are counted. */
  private static final int FILES_LISTED = 100;

  /** Number of problems listed for one file; the others are counted. */
  private static final int PROBLEMS_LISTED = 5;

  /**
   * Longest wait for the own coordinate, ms: the agent must also describe itself while it stops.
   */
  private static final long COORDINATE_MILLIS = 1_000;

  /** Value of the tag {@code role} of servers. */
  private static final String SERVER = "consul";

  @Override
  public void addTo(Routes routes) {
    Lifecycle process = agent.lifecycle();
    routes
        .at("/v1/agent/", Route.Scope.AGENT)
        .get(
            "self", Permission.AGENT_READ, this::self, "This agent's configuration and statistics.")
        .get("version", Permission.NONE, this::version, "This agent's version.")
        .get(
            "definitions",
            Permission.DIAGNOSTICS,
            this::definitions,
            "Problems in definition files.")
        .get(
            "host",
            Permission.DIAGNOSTICS,
            HostInfo::answer,
            "This machine's memory, CPUs, system, disk.")
        .get("members", Permission.NODE_READ, this::members, "Members of the gossip pool.")
        .filtered(MemberJson.class)
        .put(
            "reload",
            Permission.AGENT_WRITE,
            this::reload,
            "Reloads configuration and definition files.")
        .put(
            "leave",
            Permission.AGENT_WRITE,
            this::leave,
            "Leaves the cluster and stops this agent.")
        .get(
            "restart",
            Permission.DIAGNOSTICS,
            it -> it.answerAfter(process.canRestart()),
            "Whether an agent could start with the current configuration files.")
        .put(
            "restart",
            Permission.AGENT_WRITE,
            it -> it.answerAfter(process.restart()),
            "Restarts the agent.");
  }

  private void self(HttpExchange exchange) {
    AgentInfo info = agent.info();
    CompletableFuture<Optional<CoordinateJson>> coordinate =
        agent
            .gossip()
            .coordinate()
            .handle((found, _) -> Optional.ofNullable(found).map(CoordinateJson::of))
            .toCompletableFuture()
            .completeOnTimeout(Optional.empty(), COORDINATE_MILLIS, TimeUnit.MILLISECONDS);
    exchange.after(
        coordinate,
        found ->
            exchange.json(
                new SelfJson(
                    info.identity(),
                    info.settings(),
                    found.orElse(null),
                    member(),
                    stats(),
                    info.meta())));
  }

  /** Nomad reads Consul's version from the tag {@code build}, and warns of one before 0.7.2. */
  private MemberJson member() {
    MemberJson self = agent.info().self();
    Identity identity = agent.info().identity();
    Map<String, String> tags = new TreeMap<>(self.tags());
    tags.put("build", identity.version() + ":" + identity.revision());
    return self.with(self.name(), tags);
  }

  /** A build records neither its commit nor its date. */
  private void version(HttpExchange exchange) {
    Identity self = agent.info().identity();
    exchange.json(
        new TreeMap<>(
            Map.of(
                "SHA",
                self.revision(),
                "BuildDate",
                "",
                "HumanVersion",
                self.version(),
                "FIPS",
                "")));
  }

  private Map<String, Map<String, String>> stats() {
    Map<String, Map<String, String>> stats = new TreeMap<>(agent.info().stats());
    Map<String, String> serf = new TreeMap<>(stats.getOrDefault("serf_lan", Map.of()));
    List<MemberJson> all = agent.info().members();
    serf.put("members", Integer.toString(all.size()));
    serf.put("failed", count(all, MemberJson.FAILED));
    serf.put("left", count(all, MemberJson.LEFT));
    if (agent.gossip().encryption().keys().version() > 0) {
      serf.put("encrypted", "true");
    }
    stats.put("serf_lan", serf);
    return stats;
  }

  private static String count(List<MemberJson> all, int status) {
    return Long.toString(all.stream().filter(each -> each.status() == status).count());
  }

  private void members(HttpExchange exchange) {
    Predicate<MemberJson> shown =
        each -> exchange.shows(Requirement.read(Resource.NODE, each.name()));
    exchange.json(
        (exchange.query().has("wan")
                ? wanMembers(shown)
                : agent.info().members().stream().filter(shown))
            .filter(exchange.listFilter()));
  }

  /**
   * The servers of all datacenters, with names that include the datacenter, as in Consul's WAN
   * pool. Client agents know no members of other datacenters, so their list is empty.
   */
  private Stream<MemberJson> wanMembers(Predicate<MemberJson> shown) {
    if (!agent.info().identity().server()) {
      return Stream.empty();
    }
    Stream<MemberJson> own =
        agent.info().members().stream()
            .filter(each -> SERVER.equals(each.tags().get("role")))
            .filter(shown)
            .map(each -> each.with(each.name() + "." + agent.datacenter(), each.tags()));
    return Stream.concat(own, new DatacenterEndpoints(agent).servers().stream().filter(shown));
  }

  /**
   * Reads all files again. As in Consul, a refused one fails the request, although the others are
   * in effect here. A valid change that needs a restart does not.
   */
  private void reload(HttpExchange exchange) {
    exchange.after(
        agent.lifecycle().reload(exchange.query().has("restarting")),
        result ->
            exchange.answer(
                result.lines().isEmpty()
                    ? ResponseContent.EMPTY
                    : ResponseContent.text(
                        result.refused().isEmpty() ? 200 : 500, reloadProblems(result.lines()))));
  }

  private void leave(HttpExchange exchange) {
    exchange.answerAfter(agent.lifecycle().leave(exchange.query().hasUnlessFalse("force")));
  }

  /** Lists the quarantined definition files with their problems, and counts the files in effect. */
  private void definitions(HttpExchange exchange) {
    AgentInfo.Definitions all = agent.info().definitions();
    List<QuarantinedFile> files =
        all.quarantined().entrySet().stream()
            .limit(FILES_LISTED)
            .map(each -> quarantined(each.getKey(), each.getValue()))
            .toList();
    exchange.json(
        new DefinitionsJson(files, all.quarantined().size() - files.size(), all.inEffect()));
  }

  private static QuarantinedFile quarantined(String file, List<String> problems) {
    int shown = Math.min(problems.size(), PROBLEMS_LISTED);
    return new QuarantinedFile(file, problems.subList(0, shown), problems.size() - shown);
  }

  private static String reloadProblems(List<String> quarantined) {
    StringBuilder text =
        new StringBuilder(
            "reloaded, but not everything is in effect. Fix the problems below (the agent picks up"
                + " corrected definition files by itself):");
    int named = Math.min(quarantined.size(), QUARANTINED_NAMED);
    for (String problem : quarantined.subList(0, named)) {
      text.append('\n').append(problem);
    }
    if (quarantined.size() > named) {
      text.append("\n… and ").append(quarantined.size() - named).append(" more");
    }
    return text.toString();
  }
}
