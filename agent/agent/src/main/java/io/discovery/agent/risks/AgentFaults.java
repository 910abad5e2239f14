package io.discovery.agent.risks;

import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Fault;
import io.discovery.api.parts.Feature;
import io.discovery.api.parts.ServerView;
import io.discovery.backend.Datacenters;
import io.discovery.backend.access.AccessControl;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.Versioned;
import io.discovery.config.files.ConfigDirectories;
import io.discovery.federation.Reachability;
import io.discovery.localstate.LocalView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Looks for the faults of the features, and for those that belong to none.
 *
 * @param expect this server's {@code bootstrap_expect}, or 0
 */
public record AgentFaults(
    AgentParts agent, List<Feature.Running> features, ConfigDirectories files, int expect) {
  /** Longer than an election there, or the restart of its only server. */
  private static final Duration DATACENTER_DELAY = Duration.ofSeconds(30);

  /** Leaves the time to replace a token. */
  private static final Duration ACCESS_DELAY = Duration.ofMinutes(1);

  /** Finds nothing without a leader, because the state may then be old or incomplete. */
  public List<Fault> look() {
    boolean server = agent.info().identity().server();
    if (server && !agent.catalog().published().knownLeader()) {
      return List.of();
    }
    List<Fault> found = new ArrayList<>();
    found.add(
        definitions(!files.definitions().quarantined().isEmpty(), agent.local().views().now()));
    found.add(access(agent.backend().access(), agent.state().queries()));
    if (server) {
      Datacenters others = agent.datacenters();
      found.add(
          datacenters(
              others.nearestFirst().stream()
                  .flatMap(each -> Stream.ofNullable(others.reach(each.name())))
                  .toList()));
      found.add(peers(agent.servers().servers(), agent.state().registry(), expect));
    }
    features.forEach(each -> found.addAll(each.faults()));
    return List.copyOf(found);
  }

  /**
   * A check may wait for a service that a program registers, so it counts only beside a service
   * that has no check. The names of files need the permission for diagnostics.
   */
  static Fault definitions(boolean refused, LocalView view) {
    Set<String> unchecked = new HashSet<>(view.services().keySet());
    view.definitions().values().forEach(check -> unchecked.remove(check.serviceId()));
    boolean stray =
        !unchecked.isEmpty() && !view.definitions().keySet().containsAll(view.pending().keySet());
    return Fault.of(
        Risk.DEFINITIONS,
        Fault.USUAL_DELAY,
        refused || stray,
        refused
            ? "What these files declare is missing or outdated. \"discovery doctor\" on the machine"
                + " names file and key."
            : "A check has a service_id that no service has, while a service has no check. The"
                + " agent's log names file and check.");
  }

  /** Only servers have the queries. What they select needs a permission, so only the log has it. */
  static Fault access(AccessControl access, QueryState queries) {
    List<String> causes = new ArrayList<>();
    if (access.dnsLacksAccess()) {
      causes.add(
          "The DNS token of this agent is missing or revoked, or may read no instance. Other"
              + " datacenters read with that of a server, too. Set acl.tokens.dns to a token with"
              + " the templated policy builtin/dns. To hide all services on purpose, give the token"
              + " the rule service_prefix \"\" { policy = \"deny\" }.");
    }
    List<PreparedQuery> revoked =
        queries.byId().values().stream()
            .map(Versioned::value)
            .filter(each ->
                each.hasToken() && access.identities().ofQuery(each) == Permissions.BuiltIn.NONE)
            .toList();
    if (!revoked.isEmpty()) {
      PreparedQuery first = revoked.getFirst();
      access.recordEmptyAnswer(
          "a prepared query with an unknown token",
          Requirement.read(AclRule.Resource.SERVICE, first.selection().service()));
      causes.add(
          "The token of a prepared query is revoked or has expired; this server's log names its"
              + " service. Give the query another token, or delete it.");
    }
    return Fault.of(Risk.ACCESS, ACCESS_DELAY, !causes.isEmpty(), String.join(" ", causes));
  }

  static Fault datacenters(List<Reachability> all) {
    return new Fault(
        Risk.DATACENTER,
        DATACENTER_DELAY,
        all.stream()
            .filter(each -> !each.reachable() || each.leader().isEmpty())
            .map(Reachability::name)
            .toList(),
        "The servers there are unreachable or have no leader. \"discovery operator datacenters\""
            + " shows the cause; its option -remove forgets a datacenter that was closed.");
  }

  /** While the catalog has the node of a failed server, that machine is reported. */
  static Fault peers(List<ServerView.Server> all, Registry registry, int expect) {
    List<ServerView.Server> voters = all.stream().filter(ServerView.Server::votes).toList();
    List<String> names = new ArrayList<>();
    voters.stream()
        .filter(each -> registry.node(each.node()).isEmpty())
        .forEach(each -> names.add(each.address()));
    // An even number of voters tolerates no more failures than one voter less.
    int needed = expect % 2 == 0 ? expect - 1 : expect;
    if (voters.size() < needed) {
      // Without the present number, whose change would begin the delay again.
      names.add("fewer than " + needed + " voters");
    }
    return new Fault(
        Risk.PEERS,
        Fault.USUAL_DELAY,
        names,
        "Start or replace the missing server. To do without it, remove it with \"discovery operator"
            + " raft remove-peer\" if it is still listed, and lower bootstrap_expect on the"
            + " others.");
  }
}
