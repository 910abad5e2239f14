package io.discovery.acl;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.ServiceEntry;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Why the filter removes all entries of a service, a node or a key prefix. This shows that hidden
 * entries exist, so it is for the operator, and must not change the answer to the client.
 *
 * @param name what was looked up
 * @param lacking a permission that one of the entries requires
 * @param intended whether each entry is hidden by a deny rule
 */
public record Emptied(String name, Requirement lacking, boolean intended) {
  /** Returns null if the topic has a visible entry, has none at all, or is of another kind. */
  public static @Nullable Emptied of(Snapshot state, Topic topic, Permissions permissions) {
    return switch (topic) {
      case Topic.Remote t -> of(state, t.topic(), permissions);
      case Topic.OfQuery t -> {
        PreparedQuery query = state.queries().resolve(t.name());
        yield query == null || !query.hasToken()
            ? null
            : ofService(state.registry(), query.selection().service(), permissions);
      }
      case Topic.KeyPrefix t ->
          ofEntries(
              t.prefix(),
              state.kv().below(t.prefix()),
              each -> List.of(Requirement.read(Resource.KEY, each.value().key())),
              permissions);
      default -> of(state.registry(), topic, permissions);
    };
  }

  /** The same for a service or a node. */
  public static @Nullable Emptied of(Registry registry, Topic topic, Permissions permissions) {
    return switch (topic) {
      case Topic.Remote t -> of(registry, t.topic(), permissions);
      case Topic.OfService t -> ofService(registry, t.name(), permissions);
      case Topic.OfBriefService t -> ofService(registry, t.name(), permissions);
      case Topic.OfNode t ->
          ofEntries(
              t.name(),
              registry.node(t.name()).stream().toList(),
              _ -> List.of(Requirement.read(Resource.NODE, t.name())),
              permissions);
      default -> null;
    };
  }

  private static @Nullable Emptied ofService(
      Registry registry, String name, Permissions permissions) {
    ServiceEntry service = registry.service(name).orElse(null);
    return service == null
        ? null
        : ofEntries(
            name,
            service.instances(),
            each ->
                List.of(
                    Requirement.read(Resource.SERVICE, name),
                    Requirement.read(Resource.NODE, each.node())),
            permissions);
  }

  private static <T> @Nullable Emptied ofEntries(
      String name,
      Iterable<T> entries,
      Function<T, List<Requirement>> toRead,
      Permissions permissions) {
    Emptied found = null;
    for (T entry : entries) {
      List<Requirement> required = toRead.apply(entry);
      if (permissions.allowsAll(required)) {
        return null;
      }
      if (found == null || found.intended()) {
        List<Requirement> lacking =
            required.stream().filter(each -> !permissions.allows(each)).toList();
        found =
            new Emptied(
                name,
                lacking.getFirst(),
                lacking.stream().anyMatch(each -> hasDenyRule(permissions, each)));
      }
    }
    return found;
  }

  private static boolean hasDenyRule(Permissions permissions, Requirement lacking) {
    return switch (permissions) {
      case RuleSet set -> lacking instanceof Requirement.Named named && set.hasDenyRule(named);
      case Permissions.Union p ->
          hasDenyRule(p.first(), lacking) || hasDenyRule(p.second(), lacking);
      case Permissions.Intersection p ->
          hasDenyRule(p.first(), lacking) || hasDenyRule(p.second(), lacking);
      case Permissions.BuiltIn _, Permissions.OwnNode _ -> false;
    };
  }
}
