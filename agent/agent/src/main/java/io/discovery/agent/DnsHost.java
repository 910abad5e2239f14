package io.discovery.agent;

import io.discovery.agent.dns.StoredAnswers;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Node;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.definition.ServiceDefinition;
import java.util.HashSet;
import java.util.Set;

/** This agent, as DNS needs it without a leader. */
record DnsHost(AgentBackend backend, Node node, LocalAgent agent) {
  StoredAnswers.Host forStoredAnswers() {
    Set<Topic> builtIn = new HashSet<>();
    for (ServiceDefinition each : backend.ownServices().services()) {
      builtIn.add(new Topic.OfService(each.service().name()));
    }
    return new StoredAnswers.Host(
        backend.catalog(), backend::lastKnown, node, agent::view, builtIn);
  }
}
