package io.discovery.localstate.definition;

import io.discovery.catalog.registry.Service;
import java.util.List;

/**
 * The definition of one service instance.
 *
 * @param service the catalog entry
 * @param checks the checks declared inside the service, which apply to it
 * @param announce when a new instance may be answered
 */
public record ServiceDefinition(
    Service service, List<CheckDefinition> checks, AnnouncePolicy announce) {
  public ServiceDefinition {
    checks = List.copyOf(checks);
  }

  /** A service that is announced at once. */
  public ServiceDefinition(Service service, List<CheckDefinition> checks) {
    this(service, checks, AnnouncePolicy.AT_ONCE);
  }
}
