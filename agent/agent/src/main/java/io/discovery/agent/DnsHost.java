package io.discovery.agent;

import io.discovery.agent.dns.StoredAnswers;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Node;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import java.util.HashSet;
import java.util.Set;

/** This agent, as DNS needs it without a leader. */
record DnsHost(AgentBackend backend, StoredAnswers stored) {
  /** Most queries that wait for stored data. Further ones fail at their timeout. */
  private static final int MAX_FALLBACKS = 2_048;

  static DnsHost of(Scheduler scheduler, AgentBackend backend, Node node, LocalAgent agent) {
    Set<Topic> builtIn = new HashSet<>();
    for (ServiceDefinition each : backend.ownServices().services()) {
      builtIn.add(new Topic.OfService(each.service().name()));
    }
    return new DnsHost(
        backend,
        new StoredAnswers(
            scheduler,
            Threads.droppingPool("dns-fallback", MAX_FALLBACKS),
            backend.sources().choice(),
            new StoredAnswers.Host(
                backend.catalog(), backend::lastKnown, node, agent::view, builtIn)));
  }
}
