package io.discovery.templates;

import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.registry.InstanceKey;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The instances that the consumer of a file may be using. One leaves only when a content without it
 * has been written and reloaded. The loop of the templates writes; any thread reads.
 */
final class PoolMembers {
  private Set<InstanceKey> rendered = Set.of();
  private Set<InstanceKey> offered = Set.of();

  /** Those of the last content that the helper has confirmed. */
  private Set<InstanceKey> confirmed = Set.of();

  /** The helper may have loaded this content before it was given the next. */
  private Set<InstanceKey> superseded = Set.of();

  synchronized void rendered(Stream<Source.Member> members) {
    rendered =
        members
            .map(each -> new InstanceKey(FoldedNames.fold(each.node()), each.id()))
            .collect(Collectors.toSet());
  }

  synchronized void offered() {
    superseded = offered;
    offered = rendered;
  }

  /**
   * @param newest whether the confirmed content is also the one that was rendered last
   */
  synchronized void confirmed(boolean newest) {
    offered = newest ? rendered : offered;
    confirmed = offered;
    superseded = Set.of();
  }

  synchronized boolean has(InstanceKey instance) {
    return Stream.of(rendered, offered, confirmed, superseded)
        .anyMatch(each -> each.contains(instance));
  }
}
