package io.discovery.agent;

import io.discovery.agent.dns.LastKnown;
import io.discovery.agent.risks.RiskMonitor;
import io.discovery.api.HttpApi;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.topics.AnswerSources;
import io.discovery.catalog.Command;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.registry.Completeness;
import io.discovery.catalog.registry.Node;
import io.discovery.config.schema.FollowedValues;
import io.discovery.federation.source.Freshness;
import io.discovery.localstate.definition.Declaration;
import io.discovery.rpc.PeerConnections;
import io.discovery.serf.Gossip;
import io.discovery.telemetry.metrics.MetricsCollector;
import io.discovery.tls.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The catalog behind an agent: a replicated log on a server, connections to the servers on a client
 * agent.
 */
interface AgentBackend extends AgentParts.Backend {

  /** Where DNS looks up the names of this datacenter. */
  AnswerSources sources();

  @Override
  default Freshness freshness() {
    return sources().freshness();
  }

  /** A client agent keeps its old data during that time, or forwards the read. */
  @Override
  default boolean awaitsRegistrations() {
    return serverForwarder() == null
        && sources().choice().completeness() == Completeness.INCOMPLETE;
  }

  /** What DNS can answer without a leader; null if nothing. Blocks. */
  @Nullable LastKnown lastKnown();

  /** Submits a command by which this agent keeps its own node current. */
  default CompletionStage<CatalogAccess.Applied> submitOwn(Command command) {
    return catalog().submit(command);
  }

  /** Lets DNS wait until the catalog has no status of this machine from before a crash. */
  default void awaitOwnStatuses(CompletionStage<?> written) {}

  /** UUID of this agent, kept in its data directory. */
  String id();

  /**
   * Removes this agent from the cluster permanently. Fails with {@link
   * io.discovery.backend.CommandFailure} if the remaining servers would lose their quorum.
   *
   * @param force leave even then
   */
  CompletionStage<?> leave(boolean force);

  /** The event loops that only this backend has, by name. */
  default Map<String, Watchdog.Probe> probes() {
    return Map.of();
  }

  /** The risks that only this backend sees; see {@link RiskMonitor}. */
  default Map<Risk, Supplier<String>> risks() {
    return Map.of();
  }

  /** On a server, admits servers with these certnames beside those of its start. Blocks. */
  default void acceptServers(Set<String> certnames) throws IOException {}

  /** Adds the metrics of the backend. */
  void addTo(MetricsCollector metrics);

  /** What features know of a server; null on a client agent. */
  Feature.@Nullable Server server();

  /** Takes the keys of the configuration that only servers use. Called by one thread. */
  void use(FollowedValues keys);

  /** The services that this agent registers for itself. */
  Declaration ownServices();

  /**
   * Returns the listener that gets the members of the datacenter.
   *
   * @param self this agent's node
   */
  DatacenterMembership.MemberListener memberListener(Node self) throws IOException;

  /**
   * Starts to answer other agents.
   *
   * @param api answers forwarded requests of client agents
   * @param members are notified when the connection to an agent begins or ends
   */
  void listen(HttpApi api, Gossip members) throws IOException;

  /** The connections that this agent opens to servers. */
  PeerConnections connections();

  /** Whether this is a server, and the one at an address has another cluster. Never fails. */
  default CompletionStage<Boolean> isOfAnotherCluster(String address) {
    return CompletableFuture.completedStage(false);
  }

  /** Starts to follow the gossip keys that the servers manage, once gossip has started. */
  void followKeys(Gossip members, Tls tls, Path data, ShutdownStack parts) throws IOException;
}
