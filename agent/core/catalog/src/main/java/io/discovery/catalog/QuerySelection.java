package io.discovery.catalog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/**
 * Which instances a {@link PreparedQuery} selects, and in which datacenters. HTTP and DNS both use
 * {@link #instances} and {@link #otherDatacenters}.
 *
 * @param nearest number of the nearest other datacenters to try
 * @param datacenters further datacenters to try, in this order
 * @param merge whether the instances of all these datacenters are answered together, instead of
 *     those of the first one that has any
 * @param onlyPassing whether an instance with the status warning is left out
 * @param ignoredChecks ids of checks whose status does not count
 * @param near a node, {@link #NEAR_AGENT} or {@link #NEAR_CLIENT}; empty: random order
 * @param tags required tags; with a leading {@code !}, forbidden ones
 * @param connect selects proxies of a service mesh, of which there are none
 * @param given Consul's names of the lists and maps that the client wrote. Consul returns the
 *     others as {@code null}, and clients that compare would otherwise find a change each time
 */
public record QuerySelection(
    String service,
    int nearest,
    List<String> datacenters,
    boolean merge,
    boolean onlyPassing,
    List<String> ignoredChecks,
    String near,
    List<String> tags,
    SortedMap<String, String> nodeMeta,
    SortedMap<String, String> serviceMeta,
    boolean connect,
    SortedSet<String> given) {
  /** Stands for the node whose agent received the request. */
  public static final String NEAR_AGENT = "_agent";

  /** Stands for the node that has the address of the client. */
  public static final String NEAR_CLIENT = "_ip";

  /** Consul's name of {@link #tags}. */
  public static final String TAGS = "Tags";

  public QuerySelection {
    datacenters = List.copyOf(datacenters);
    ignoredChecks = List.copyOf(ignoredChecks);
    tags = List.copyOf(tags);
    nodeMeta = SortedMaps.copy(nodeMeta);
    serviceMeta = SortedMaps.copy(serviceMeta);
    given = Collections.unmodifiableSortedSet(new TreeSet<>(given));
  }

  /** The selected instances of one datacenter, in the order of its registry. */
  public List<Instance> instances(Registry registry) {
    List<Instance> all = connect ? List.of() : registry.instances(service);
    List<Instance> judged = ignoredChecks.isEmpty() ? all : all.stream().map(this::judged).toList();
    InstanceSelection selection = InstanceSelection.of(judged, onlyPassing);
    List<Instance> selected = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      if (selection.selects(judged.get(i)) && matches(all.get(i))) {
        selected.add(all.get(i));
      }
    }
    return selected;
  }

  private Instance judged(Instance instance) {
    List<Versioned<Check>> counted =
        instance.checks().stream()
            .filter(each -> !ignoredChecks.contains(each.value().id()))
            .toList();
    return new Instance(instance.node(), instance.service(), counted);
  }

  private boolean matches(Instance instance) {
    Service offered = instance.service().value();
    Set<String> has = new HashSet<>();
    offered.tags().forEach(tag -> has.add(FoldedNames.fold(tag)));
    for (String tag : tags) {
      boolean forbidden = tag.startsWith("!");
      if (has.contains(FoldedNames.fold(forbidden ? tag.substring(1) : tag)) == forbidden) {
        return false;
      }
    }
    return instance.node().value().meta().entrySet().containsAll(nodeMeta.entrySet())
        && offered.meta().entrySet().containsAll(serviceMeta.entrySet());
  }

  /** Whether the result can depend on other datacenters. */
  public boolean leavesDatacenter() {
    return merge || nearest > 0 || !datacenters.isEmpty();
  }

  /**
   * The datacenters to try after the own one, in order. Unknown ones are left out. A query that
   * merges and names none uses all.
   *
   * @param known the other datacenters, nearest first
   */
  public List<String> otherDatacenters(List<String> known) {
    if (merge && nearest == 0 && datacenters.isEmpty()) {
      return known;
    }
    Set<String> chosen = new LinkedHashSet<>(known.subList(0, Math.min(nearest, known.size())));
    datacenters.stream().map(FoldedNames::fold).filter(known::contains).forEach(chosen::add);
    return List.copyOf(chosen);
  }

  /**
   * Replaces each text that a template interpolates.
   *
   * @param replace gets Consul's path of the text, such as {@code Tags[0]}, and the text
   */
  public QuerySelection map(BinaryOperator<String> replace) {
    return new QuerySelection(
        replace.apply("Service", service),
        nearest,
        map("Failover.Datacenters", datacenters, replace),
        merge,
        onlyPassing,
        map("IgnoreCheckIDs", ignoredChecks, replace),
        replace.apply("Near", near),
        map(TAGS, tags, replace),
        map("NodeMeta", nodeMeta, replace),
        map("ServiceMeta", serviceMeta, replace),
        connect,
        given);
  }

  private static List<String> map(String path, List<String> texts, BinaryOperator<String> replace) {
    List<String> replaced = new ArrayList<>();
    for (String text : texts) {
      replaced.add(replace.apply(path + "[" + replaced.size() + "]", text));
    }
    return replaced;
  }

  private static SortedMap<String, String> map(
      String path, Map<String, String> texts, BinaryOperator<String> replace) {
    SortedMap<String, String> replaced = new TreeMap<>();
    texts.forEach((key, text) -> replaced.put(key, replace.apply(path + "[" + key + "]", text)));
    return replaced;
  }

  QuerySelection withTags(List<String> others) {
    SortedSet<String> withTags = new TreeSet<>(given);
    withTags.add(TAGS);
    return new QuerySelection(
        service,
        nearest,
        datacenters,
        merge,
        onlyPassing,
        ignoredChecks,
        near,
        others,
        nodeMeta,
        serviceMeta,
        connect,
        withTags);
  }
}
