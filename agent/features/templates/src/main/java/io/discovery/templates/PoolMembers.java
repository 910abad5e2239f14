package io.discovery.templates;

import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.values.FoldedNames;
import java.util.List;
import java.util.stream.Stream;

/**
 * The instances that the consumer of a file may be using. One leaves only when a content without it
 * has been written and reloaded. The loop of the templates writes; any thread reads.
 */
final class PoolMembers {
  private List<Source.Member> rendered = List.of();
  private List<Source.Member> offered = List.of();

  /** Those of the last content that the helper has confirmed. */
  private List<Source.Member> confirmed = List.of();

  /** The helper may have loaded this content before it was given the next. */
  private List<Source.Member> superseded = List.of();

  /** Whether the file is still that of an earlier process or declaration. */
  private boolean unknown;

  PoolMembers(boolean hasPool) {
    unknown = hasPool;
  }

  /** A file that has never been written must not hold up every turn. */
  synchronized void stuck() {
    unknown = false;
  }

  synchronized void rendered(Stream<Source.Member> members) {
    rendered = members.toList();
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
    unknown = false;
    superseded = List.of();
  }

  synchronized boolean has(String datacenter, InstanceKey instance) {
    return unknown
        || Stream.of(rendered, offered, confirmed, superseded)
            .flatMap(List::stream)
            .anyMatch(each ->
                each.id().equals(instance.serviceId())
                    && each.datacenter().equalsIgnoreCase(datacenter)
                    && FoldedNames.fold(each.node()).equals(instance.node()));
  }
}
