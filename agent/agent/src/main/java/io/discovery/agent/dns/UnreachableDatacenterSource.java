package io.discovery.agent.dns;

import io.discovery.catalog.Topic;
import io.discovery.catalog.fleet.LookupSink;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.registry.Completeness;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.dns.Distances;
import io.discovery.dns.RegistrySource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data for one answer, in which a datacenter counts as unreachable because it has not delivered
 * a topic in time. Its list of datacenters is a new object, so that the answer is not used again.
 */
record UnreachableDatacenterSource(RegistrySource source, List<KnownDatacenter> datacenters)
    implements RegistrySource {
  static RegistrySource of(RegistrySource source, String skipped) {
    return new UnreachableDatacenterSource(
        source,
        source.datacenters().stream()
            .map(each -> each.name().equals(skipped) ? new KnownDatacenter(skipped, false) : each)
            .toList());
  }

  @Override
  public @Nullable Registry registry(Topic topic) {
    return source.registry(topic);
  }

  @Override
  public @Nullable QueryState queries(Topic topic) {
    return source.queries(topic);
  }

  @Override
  public LookupSink lookups() {
    return source.lookups();
  }

  @Override
  public Distances distances() {
    return source.distances();
  }

  @Override
  public boolean knowsDatacenters() {
    return source.knowsDatacenters();
  }

  @Override
  public Completeness completeness() {
    return source.completeness();
  }
}
