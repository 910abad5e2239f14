package io.discovery.agent;

import io.discovery.agent.dns.DnsCatalog;
import io.discovery.api.HttpApi;
import io.discovery.api.ServerView;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Datacenters;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.sessions.Renewals;
import io.discovery.catalog.Node;
import io.discovery.config.schema.FollowedValues;
import io.discovery.git.GitSync;
import io.discovery.localstate.definition.Declaration;
import io.discovery.notify.Notifications;
import io.discovery.rpc.PeerConnections;
import io.discovery.serf.Gossip;
import io.discovery.snapshots.AutomaticSnapshots;
import io.discovery.telemetry.metrics.MetricsCollector;
import io.discovery.tls.Tls;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The catalog behind an agent: a replicated log on a server, connections to the servers on a client
 * agent.
 */
interface AgentBackend {
  CatalogAccess catalog();

  /** The other datacenters. */
  Datacenters datacenters();

  /** Who may do what on this agent. */
  AccessControl access();

  /** The catalog in which DNS looks up names. */
  DnsCatalog names();

  /** Completes when the catalog shows the current state of this agent's node. */
  CompletionStage<?> ready();

  /** UUID of this agent, kept in its data directory. */
  String id();

  /** The servers of the cluster, for the HTTP API. */
  ServerView servers();

  /**
   * Removes this agent from the cluster permanently. Fails with {@link
   * io.discovery.backend.CommandFailure} if the remaining servers would lose their quorum.
   *
   * @param force leave even then
   */
  CompletionStage<?> leave(boolean force);

  /** Renews the sessions of this agent's clients. */
  Renewals renewals(Vertx vertx) throws IOException;

  /** Adds the metrics of the backend. */
  void addTo(MetricsCollector metrics);

  /** Forwards requests to a server; null on a server, which answers all requests itself. */
  @Nullable RequestForwarder serverForwarder();

  /** Forwards requests that only the agent of another node can answer. */
  RequestForwarder agentForwarder();

  /** Starts automatic snapshots; null if this agent makes none. */
  @Nullable AutomaticSnapshots startSnapshots() throws IOException;

  /** The Git sources of the key/value store; null on a client agent. */
  @Nullable GitSync git();

  /** The notifications about failures; null on a client agent. */
  @Nullable Notifications notifications();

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

  /** Starts to follow the gossip keys that the servers manage, once gossip has started. */
  void followKeys(Gossip members, Tls tls, Path data, ShutdownStack parts) throws IOException;
}
