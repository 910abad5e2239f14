package io.discovery.agent;

import io.discovery.agent.dns.FallbackDnsCatalog;
import io.discovery.agent.dns.LastKnown;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Node;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.LocalView;
import org.jspecify.annotations.Nullable;

/** This agent, as DNS needs it without a leader. */
record DnsHost(AgentBackend backend, Node node, LocalAgent agent)
    implements FallbackDnsCatalog.Host {
  @Override
  public boolean hasLeader() {
    return backend.catalog().published().knownLeader();
  }

  @Override
  public @Nullable LastKnown lastKnown() {
    return backend.lastKnown();
  }

  @Override
  public LocalView local() {
    return agent.view();
  }

  @Override
  public boolean isBuiltIn(Topic topic) {
    return backend.ownServices().services().stream()
        .anyMatch(each -> topic.equals(new Topic.OfService(each.service().name())));
  }
}
