package io.discovery.agent.info;

import io.discovery.api.model.AgentJson.MemberJson;
import io.discovery.api.parts.MemberView;
import io.discovery.gossip.Member;
import io.discovery.gossip.message.ProtocolVersions;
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
  public MemberJson self() {
    MemberJson self = servers.self();
    return members().stream()
        .filter(each -> each.name().equals(self.name()))
        .findFirst()
        .orElse(self);
  }

  @Override
  public List<MemberJson> members() {
    List<Member> known = gossip.members();
    return known.isEmpty() ? servers.members() : known.stream().map(MemberInfo::shown).toList();
  }

  private static MemberJson shown(Member member) {
    ProtocolVersions versions = member.versions();
    return new MemberJson(
        member.name(),
        member.endpoint().address().getHostAddress(),
        member.endpoint().port(),
        new TreeMap<>(member.tags()),
        switch (member.status()) {
          case NONE -> 0;
          case ALIVE -> MemberJson.ALIVE;
          case LEAVING -> MemberJson.LEAVING;
          case LEFT -> MemberJson.LEFT;
          case FAILED -> MemberJson.FAILED;
        },
        versions.protocolMin(),
        versions.protocolMax(),
        versions.protocol(),
        versions.delegateMin(),
        versions.delegateMax(),
        versions.delegate());
  }
}
