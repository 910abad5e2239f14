package io.discovery.agent.info;

import io.discovery.api.MemberView;
import io.discovery.serf.Gossip;
import java.util.List;
import java.util.TreeMap;

/** The members of the datacenter from gossip; without gossip, only the servers. */
public final class MemberInfo implements MemberView {
  private final MemberView servers;
  private final Gossip gossip;

  /**
   * @param servers this agent and the servers of its cluster, for an agent without gossip
   */
  public MemberInfo(MemberView servers, Gossip gossip) {
    this.servers = servers;
    this.gossip = gossip;
  }

  @Override
  public Member self() {
    Member self = servers.self();
    return members().stream()
        .filter(each -> each.name().equals(self.name()))
        .findFirst()
        .orElse(self);
  }

  @Override
  public List<Member> members() {
    List<io.discovery.gossip.Member> known = gossip.members();
    return known.isEmpty() ? servers.members() : known.stream().map(MemberInfo::shown).toList();
  }

  private static Member shown(io.discovery.gossip.Member member) {
    io.discovery.gossip.message.ProtocolVersions versions = member.versions();
    return new Member(
        member.name(),
        member.endpoint().address().getHostAddress(),
        member.endpoint().port(),
        new TreeMap<>(member.tags()),
        switch (member.status()) {
          case NONE -> Status.NONE;
          case ALIVE -> Status.ALIVE;
          case LEAVING -> Status.LEAVING;
          case LEFT -> Status.LEFT;
          case FAILED -> Status.FAILED;
        },
        new Versions(versions.protocolMin(), versions.protocolMax(), versions.protocol()),
        new Versions(versions.delegateMin(), versions.delegateMax(), versions.delegate()));
  }
}
