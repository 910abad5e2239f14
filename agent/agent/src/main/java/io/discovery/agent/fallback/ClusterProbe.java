package io.discovery.agent.fallback;

import io.discovery.acl.Identity;
import io.discovery.acl.Requirement;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.access.IdentitySource;
import io.discovery.catalog.Command;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.DnsKeys;
import io.discovery.gossip.Member;
import io.discovery.local.LocalAgent;
import io.discovery.serf.Gossip;
import io.discovery.serf.Tags;
import java.net.InetAddress;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Examines the conditions that depend only on the agent and its cluster. */
public record ClusterProbe(
    AgentConfig config, AgentParts.Backend backend, Gossip gossip, LocalAgent local) {
  private static final long WRITE_SECONDS = 3;

  /**
   * @param writing whether to prove by a write that the agent may register: the catalog still has
   *     the node from before a change. This blocks
   */
  Map<Condition, Boolean> examine(boolean writing) {
    CatalogAccess catalog = backend.catalog();
    boolean leader = catalog.published().knownLeader() && catalog.hasCaughtUp();
    NodeEntry node =
        leader ? catalog.published().snapshot().registry().findNode(config.nodeName()) : null;
    Map<Condition, Boolean> met = new EnumMap<>(Condition.class);
    met.put(Condition.LEADER, leader);
    met.put(Condition.SERVERS, leader && !backend.servers().others().isEmpty());
    met.put(Condition.NODE, node != null && isHealthy(node) && (!writing || mayWrite(node)));
    met.put(
        Condition.SERVICES,
        node != null && node.services().keySet().containsAll(local.view().services().keySet()));
    if (gossip.isOn()) {
      boolean member = leader && gossips();
      met.put(Condition.GOSSIP, member);
      // Connections that the agent opens keep it a member even so.
      met.put(
          Condition.ADDRESS,
          member && !InetAddress.ofLiteral(config.advertiseAddress()).isLoopbackAddress());
    }
    if (config.get(DnsKeys.PORT) >= 0) {
      met.put(Condition.DNS, leader && dnsReadsServices());
    }
    return met;
  }

  /** Client agents with the same wrong key find each other, so only a server counts for them. */
  private boolean gossips() {
    return gossip.members().stream()
        .filter(each -> each.status() == Member.Status.ALIVE && !each.suspected())
        .filter(each -> !each.name().equals(config.nodeName()))
        .anyMatch(
            each -> isOnlyServer() || !Tags.serverAddress(each, config.datacenter()).isEmpty());
  }

  private boolean isOnlyServer() {
    return config.server() && backend.servers().others().isEmpty();
  }

  private boolean isHealthy(NodeEntry node) {
    var alive = node.checks().get(Check.SERF_HEALTH);
    return node.node().value().address().equals(config.advertiseAddress())
        && (alive == null || alive.value().status() != CheckStatus.CRITICAL);
  }

  private boolean mayWrite(NodeEntry node) {
    return backend
        .catalog()
        .submit(new Command.Register(node.node().value(), true, List.of(), List.of()))
        .handle((_, failure) -> failure == null)
        .toCompletableFuture()
        .completeOnTimeout(false, WRITE_SECONDS, TimeUnit.SECONDS)
        .join();
  }

  private boolean dnsReadsServices() {
    IdentitySource identities = backend.access().identities();
    if (!identities.settings().acls()) {
      return true;
    }
    Identity token = identities.dns();
    return token != null
        && token.withAcls().allows(Requirement.read(Resource.NODE, config.nodeName()))
        && local.view().services().values().stream()
            .allMatch(
                each -> token.withAcls().allows(Requirement.read(Resource.SERVICE, each.name())));
  }

  /** What a server has said against this agent, if any has. */
  String refusal() {
    return backend.catalog().refusal();
  }
}
