package io.discovery.queries;

import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.config.schema.ConfigSection;
import java.util.List;

/** Prepared queries, in an agent: their routes, and on a server those that its files declare. */
public final class QueriesFeature implements Feature {

  @Override
  public List<ConfigSection> sections() {
    return List.of(QuerySync.SECTION);
  }

  @Override
  public Running open(Host host) {
    return host.server() == null ? routes(host.parts()) : new QuerySync(host.parts());
  }

  static Running routes(AgentParts agent) {
    return routes -> {
      new QueryReads().addTo(routes);
      new QueryWrites(agent.catalog()).addTo(routes);
      new QueryExecution(agent).addTo(routes);
    };
  }
}
