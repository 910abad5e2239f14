package io.discovery.acl;

import io.discovery.catalog.FilteredState;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclRule.Resource;

/**
 * Removes from the state what a client may not read. Readers then need to know nothing about
 * permissions.
 */
public final class Visibility {
  private Visibility() {}

  /**
   * To read a service or check on a node.
   *
   * @param service empty for a check of the whole node
   */
  public static Requirement ofEntry(String node, String service) {
    return service.isEmpty()
        ? Requirement.read(Resource.NODE, node)
        : Requirement.read(Resource.SERVICE, service);
  }

  /** To read a result of a transaction. */
  public static Requirement ofResult(Operation.Found found) {
    return switch (found) {
      case Operation.Found.Key key -> Requirement.read(Resource.KEY, key.entry().value().key());
      case Operation.Found.OfNode node -> ofEntry(node.entry().value().name(), "");
      case Operation.Found.OfService service ->
          ofEntry(service.node(), service.entry().value().name());
      case Operation.Found.OfCheck check ->
          ofEntry(check.node(), check.entry().value().serviceName());
    };
  }

  /** The entries of a topic that the client may read. */
  public static FilteredState of(Snapshot state, Topic topic, Permissions permissions) {
    return FilteredState.of(
        state, topic, (resource, name) -> permissions.allows(Requirement.read(resource, name)));
  }

  /**
   * For the list of service names, which shows nothing of nodes and so requires no permission for
   * them.
   */
  public static FilteredState ofServiceNames(Snapshot state, Permissions permissions) {
    return FilteredState.of(
        state,
        new Topic.Services(),
        (resource, name) ->
            resource == Resource.NODE || permissions.allows(Requirement.read(resource, name)));
  }
}
