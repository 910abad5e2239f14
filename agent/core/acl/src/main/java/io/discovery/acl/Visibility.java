package io.discovery.acl;

import io.discovery.catalog.FilteredState;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.acl.Hidden;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

  /**
   * The permission without which the client sees nothing of the topic, whatever exists; null if it
   * lacks none. It is a {@link Requirement.Any} if the same holds for all names.
   */
  public static @Nullable Requirement lacking(Topic topic, Permissions permissions) {
    for (Requirement each : least(topic instanceof Topic.Remote remote ? remote.topic() : topic)) {
      if (!permissions.allows(each)) {
        return each;
      }
    }
    return null;
  }

  private static List<Requirement> least(Topic topic) {
    if (topic instanceof Topic.OfService service) {
      return List.of(
          any(Resource.SERVICE),
          any(Resource.NODE),
          Requirement.read(Resource.SERVICE, service.name()));
    }
    if (topic instanceof Topic.OfNode node) {
      return List.of(any(Resource.NODE), Requirement.read(Resource.NODE, node.name()));
    }
    if (topic instanceof Topic.Nodes || topic instanceof Topic.Checks) {
      return List.of(any(Resource.NODE));
    }
    if (topic instanceof Topic.Services) {
      return List.of(any(Resource.SERVICE));
    }
    return topic instanceof Topic.KeyPrefix ? List.of(any(Resource.KEY)) : List.of();
  }

  private static Requirement any(Resource resource) {
    return new Requirement.Any(resource, AclRule.Level.READ);
  }

  /** Whether {@link #of} leaves nothing of the topic, whatever exists. */
  public static Hidden hidden(Topic topic, Permissions permissions) {
    Requirement lacking = lacking(topic, permissions);
    if (lacking == null) {
      // A view has its services on their nodes.
      return topic instanceof Topic.Services ? hidden(new Topic.Nodes(), permissions) : Hidden.NO;
    }
    return lacking instanceof Requirement.Any ? Hidden.ALL_NAMES : Hidden.NAME;
  }

  /**
   * Whether a token sees no instance at all, although none of its rules denies all services or all
   * nodes.
   */
  public static boolean lacksRulesForInstances(Permissions token) {
    boolean intended =
        token instanceof RuleSet set
            && set.rules().stream().anyMatch(Visibility::deniesAllInstances);
    return !intended && hidden(new Topic.Services(), token) == Hidden.ALL_NAMES;
  }

  private static boolean deniesAllInstances(AclRule rule) {
    return rule.level() == AclRule.Level.DENY
        && rule.prefix()
        && rule.name().isEmpty()
        && (rule.resource() == Resource.SERVICE || rule.resource() == Resource.NODE);
  }
}
