package io.discovery.queries;

import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;

/** The routes of prepared queries, in an agent. */
public final class QueriesFeature implements Feature {

  @Override
  public Running open(Host host) {
    return routes(host.parts());
  }

  static Running routes(AgentParts agent) {
    return routes -> {
      new QueryReads().addTo(routes);
      new QueryWrites(agent.catalog()).addTo(routes);
      new QueryExecution(agent).addTo(routes);
    };
  }
}
