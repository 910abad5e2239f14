package io.discovery.agent.info;

import io.discovery.agent.Version;
import io.discovery.api.model.AgentJson.MemberJson;
import io.discovery.api.parts.ServerView;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.gossip.Member;
import io.discovery.gossip.message.ProtocolVersions;
import io.discovery.os.HostPort;
import io.discovery.serf.Gossip;
import io.discovery.serf.Tags;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The members of the datacenter from gossip; without gossip, only the servers. */
record MemberInfo(AgentConfig config, String nodeId, ServerView servers, Gossip gossip) {
  MemberJson self() {
    return all().stream()
        .filter(each -> each.name().equals(config.nodeName()))
        .findFirst()
        .orElseGet(this::configured);
  }

  List<MemberJson> all() {
    List<Member> known = gossip.members();
    return known.isEmpty()
        ? Stream.concat(Stream.of(configured()), servers.others().stream().map(this::other))
            .toList()
        : known.stream().map(MemberInfo::shown).toList();
  }

  private MemberJson configured() {
    Map<String, String> tags =
        config.server()
            ? serverTags(nodeId, config.get(NetworkKeys.SERVER_PORT))
            : Tags.client(config.datacenter(), nodeId, Version.CURRENT);
    int port = config.get(NetworkKeys.GOSSIP_PORT);
    return MemberJson.of(config.nodeName(), config.advertiseAddress(), port, tags, true);
  }

  private MemberJson other(ServerView.Server server) {
    HostPort at = HostPort.of(server.address());
    return MemberJson.of(
        server.node(),
        at.host(),
        config.get(NetworkKeys.GOSSIP_PORT),
        serverTags(server.id(), at.port()),
        server.alive());
  }

  private Map<String, String> serverTags(String id, int port) {
    int expect = config.get(ServerKeys.EXPECT);
    return Tags.server(config.datacenter(), id, Version.CURRENT, port, expect, /* tls= */ false);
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
