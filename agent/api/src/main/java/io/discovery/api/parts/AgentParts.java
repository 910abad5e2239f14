package io.discovery.api.parts;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.ReadOptions;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Datacenters;
import io.discovery.backend.RecentLookups;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.sessions.Renewals;
import io.discovery.catalog.Command;
import io.discovery.catalog.Origin;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.NodeCoordinate;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.config.keys.HttpConfig;
import io.discovery.federation.source.Freshness;
import io.discovery.federation.source.Source;
import io.discovery.gossip.message.Coordinate;
import io.discovery.local.LocalAgent;
import io.discovery.local.why.ServiceExplainer;
import io.discovery.serf.Gossip;
import io.discovery.telemetry.metrics.MetricsCollector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The parts of an agent that the API shows and controls. */
public record AgentParts(
    Settings settings,
    Backend backend,
    AgentInfo info,
    Gossip gossip,
    LocalAgent local,
    ServiceExplainer explainer,
    Lifecycle lifecycle,
    MetricsCollector metrics,
    RecentLookups lookups) {
  /**
   * The keys of the configuration that the API needs.
   *
   * @param shortestTtl shortest TTL of a session
   * @param scriptChecks whether checks that are registered over HTTP may run programs
   * @param hostNames names under which clients reach this agent, in lower case; {@code *.} stands
   *     for a whole domain
   * @param serverService name of the service that consists of the servers
   * @param translateWan whether clients get the WAN addresses of other datacenters
   */
  public record Settings(
      Duration shortestTtl,
      boolean scriptChecks,
      Path puppetState,
      Set<String> hostNames,
      HttpConfig http,
      String serverService,
      boolean translateWan,
      Page page) {}

  /**
   * The keys for the web page and its endpoints.
   *
   * @param enabled whether the HTTP and HTTPS ports serve the page; the read-only port always does
   * @param showValues whether the read-only port answers with the values of keys
   * @param onlyPassing whether DNS omits instances that warn
   */
  public record Page(boolean enabled, boolean showValues, boolean onlyPassing) {}

  /** The catalog behind an agent: a replicated log, or connections to the servers. */
  public interface Backend {
    CatalogAccess catalog();

    /** Completes when the catalog shows the current state of this agent's node. */
    CompletionStage<?> ready();

    /** How current the answers of this agent are. */
    default Freshness freshness() {
      return new Freshness(Source.REPLICA, Freshness.Cause.NONE, 0, false);
    }

    /** Whether this is a new or rebuilt server, with which agents are still registering. */
    default boolean awaitsRegistrations() {
      return false;
    }

    /** The other datacenters. */
    Datacenters datacenters();

    /** Who may do what on this agent. */
    AccessControl access();

    ServerView servers();

    /** Renews the sessions of this agent's clients. */
    Renewals renewals();

    /** Forwards requests to a server; null on a server, which answers all requests itself. */
    @Nullable RequestForwarder serverForwarder();

    /** Forwards requests that only the agent of another node can answer. */
    RequestForwarder agentForwarder();
  }

  /** Name of this agent's node. */
  public String node() {
    return info.identity().nodeName();
  }

  public String datacenter() {
    return info.identity().datacenter();
  }

  public CatalogAccess catalog() {
    return backend.catalog();
  }

  /** The newest state of the catalog on this agent. */
  public Snapshot state() {
    return catalog().published().snapshot();
  }

  /** Runs the step once {@link #state} is as new as the client requires. */
  public void whenCurrent(HttpExchange exchange, Runnable then) {
    ReadOptions.of(exchange.query()).whenCurrent(exchange, catalog(), then);
  }

  public ServerView servers() {
    return backend.servers();
  }

  public Datacenters datacenters() {
    return backend.datacenters();
  }

  public RemoteAgentRequests remoteAgents() {
    return new RemoteAgentRequests(backend.agentForwarder(), node());
  }

  /**
   * The coordinates of nodes by name, in a space whose distances are round trip times: those of
   * members from gossip, those of other nodes from the catalog. Fails without gossip.
   */
  public CompletionStage<SortedMap<String, Coordinate>> coordinates() {
    return gossip.coordinates().thenApply(this::withStored);
  }

  private SortedMap<String, Coordinate> withStored(SortedMap<String, Coordinate> found) {
    for (NodeEntry each : state().registry().nodes().values()) {
      NodeCoordinate of = each.coordinate();
      if (of != null) {
        double[] vector = of.vector().stream().mapToDouble(Double::doubleValue).toArray();
        found.putIfAbsent(
            each.node().value().name(),
            new Coordinate(vector, of.error(), of.adjustment(), of.height()));
      }
    }
    return found;
  }

  /**
   * Adds an operator's action to the timeline once it has succeeded, if this agent is a server. The
   * result does not wait for that, because such actions also repair a cluster without a leader.
   */
  public CompletionStage<?> noted(
      CompletionStage<?> done, String action, String node, Origin origin) {
    return done.thenRun(() -> {
      if (backend.serverForwarder() == null) {
        var _ = catalog().submit(new Command.Note(action, node, 0), "", origin);
      }
    });
  }

  /** Sends a request without a body to one server, in this agent's name. */
  public CompletionStage<ForwardedResponse> ask(
      ServerView.Server server, String method, String target, Duration timeout) {
    ForwardedRequest request = new ForwardedRequest(method, target, List.of(), new byte[0], node());
    return servers().ask(server.address(), request, timeout);
  }
}
