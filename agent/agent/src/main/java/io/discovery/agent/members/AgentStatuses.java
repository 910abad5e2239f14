package io.discovery.agent.members;

import io.discovery.api.parts.ServerView;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.leader.Reconciliation;
import io.discovery.catalog.leader.Reconciliation.Agent;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.gossip.Member;
import io.discovery.os.HostPort;
import io.discovery.serf.Tags;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The agents of the datacenter and their statuses. Any thread. */
public final class AgentStatuses {
  private final Agent self;
  private final String datacenter;
  private volatile List<Member> members = List.of();
  private volatile @Nullable ServerView servers;

  /**
   * @param self this agent's node
   */
  AgentStatuses(Node self, String datacenter) {
    this.self = new Agent(self.name(), self.id(), self.address(), MemberStatus.ALIVE);
    this.datacenter = datacenter;
  }

  /** Sets the members, including this agent; empty if this agent uses no gossip. */
  void found(List<Member> now) {
    members = now;
  }

  /** Sets the servers, which are used if this agent uses no gossip. */
  void found(ServerView others) {
    servers = others;
  }

  /** Returns the input of {@link Reconciliation}. */
  Reconciliation.Input input(boolean leads, Snapshot catalog) {
    List<Member> all = members;
    if (all.isEmpty()) {
      return new Reconciliation.Input(leads, catalog, self.name(), fromServers(), false);
    }
    List<Agent> agents = new ArrayList<>(all.size());
    for (Member each : all) {
      if (Tags.isAgent(each, datacenter)) {
        agents.add(
            new Agent(
                each.name(),
                each.tags().getOrDefault(Member.ID, ""),
                each.endpoint().address().getHostAddress(),
                withRestarts(each),
                Tags.isStarting(each)));
      }
    }
    return new Reconciliation.Input(leads, catalog, self.name(), agents, true);
  }

  /** Returns the servers whose node names the catalog contains. */
  private List<Agent> fromServers() {
    List<Agent> agents = new ArrayList<>(List.of(self));
    ServerView others = servers;
    for (ServerView.Server each :
        others == null ? List.<ServerView.Server>of() : others.servers()) {
      boolean named = !each.node().equals(each.id());
      // A server without contact is not reported as failed: a new leader has had no contact to any
      // server yet.
      if (named && each.alive() && !each.node().equals(self.name())) {
        String address = HostPort.of(each.address()).host();
        agents.add(new Agent(each.node(), each.id(), address, MemberStatus.ALIVE));
      }
    }
    return agents;
  }

  /**
   * Returns the status for the catalog. A node keeps its services while its agent restarts. Code
   * that needs a running server uses {@link #memberStatus}, where a restarting server counts as
   * failed.
   */
  private static MemberStatus withRestarts(Member member) {
    MemberStatus memberStatus = memberStatus(member);
    return memberStatus == MemberStatus.FAILED && Tags.isRestarting(member)
        ? MemberStatus.RESTARTING
        : memberStatus;
  }

  /** Converts the status of a member; a leaving member still answers. */
  public static MemberStatus memberStatus(Member member) {
    return switch (member.status()) {
      case NONE, ALIVE, LEAVING -> MemberStatus.ALIVE;
      case LEFT -> MemberStatus.LEFT;
      case FAILED -> MemberStatus.FAILED;
    };
  }
}
