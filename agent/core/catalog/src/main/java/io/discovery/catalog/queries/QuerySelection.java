package io.discovery.catalog.queries;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.catalog.values.SortedMaps;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/**
 * Which instances a {@link PreparedQuery} selects, and in which datacenters. HTTP, DNS and {@code
 * why} all use this class.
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

  /** Consul's name of {@link #datacenters} if the client wrote them as a list of objects. */
  public static final String TARGETS = "Targets";

  public QuerySelection {
    datacenters = List.copyOf(datacenters);
    ignoredChecks = List.copyOf(ignoredChecks);
    tags = List.copyOf(tags);
    nodeMeta = SortedMaps.copy(nodeMeta);
    serviceMeta = SortedMaps.copy(serviceMeta);
    given = Collections.unmodifiableSortedSet(new TreeSet<>(given));
  }

  /** Selects all instances of a service that are healthy by these rules. */
  public static QuerySelection ofHealth(
      String service, boolean onlyPassing, List<String> ignoredChecks) {
    return new QuerySelection(
        service,
        0,
        List.of(),
        false,
        onlyPassing,
        ignoredChecks,
        "",
        List.of(),
        new TreeMap<>(),
        new TreeMap<>(),
        false,
        new TreeSet<>());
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

  /** The instance with only the checks that count. */
  public Instance judged(Instance instance) {
    List<Versioned<Check>> counted =
        instance.checks().stream().filter(each -> !ignores(each.value())).toList();
    return new Instance(instance.node(), instance.service(), counted);
  }

  /** Whether the status of the check does not count. */
  public boolean ignores(Check check) {
    return ignoredChecks.contains(check.id());
  }

  /** Whether the instance has the required tags and metadata, whatever its health. */
  public boolean matches(Instance instance) {
    Service offered = instance.service().value();
    for (String tag : tags) {
      if (!meetsTag(offered, tag)) {
        return false;
      }
    }
    return unmet(nodeMeta, instance.node().value().meta()).isEmpty()
        && unmet(serviceMeta, offered.meta()).isEmpty();
  }

  /** Whether the service has an element of {@link #tags}, or lacks it if it is forbidden. */
  public static boolean meetsTag(Service service, String tag) {
    boolean forbidden = tag.startsWith("!");
    String wanted = FoldedNames.fold(forbidden ? tag.substring(1) : tag);
    for (String has : service.tags()) {
      if (FoldedNames.fold(has).equals(wanted)) {
        return !forbidden;
      }
    }
    return forbidden;
  }

  /** The keys of the required metadata that are missing or have another value. */
  public static List<String> unmet(Map<String, String> required, Map<String, String> meta) {
    return required.isEmpty()
        ? List.of()
        : required.keySet().stream()
            .filter(key -> !Objects.equals(required.get(key), meta.get(key)))
            .toList();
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
   * Like {@link #otherDatacenters}, for a query that may be of another datacenter. The distances
   * from there are unknown, so the agent's own datacenter is first, then those nearest to it.
   *
   * @param home the datacenter of the query
   * @param own the datacenter of the agent
   * @param known all but {@code own}, nearest first
   */
  public List<KnownDatacenter> failover(String home, String own, List<KnownDatacenter> known) {
    List<KnownDatacenter> others = new ArrayList<>(known);
    if (!home.equals(own)) {
      others.removeIf(each -> each.name().equals(home));
      others.addFirst(new KnownDatacenter(own, true));
    }
    List<String> names = others.stream().map(KnownDatacenter::name).toList();
    return otherDatacenters(names).stream().map(name -> others.get(names.indexOf(name))).toList();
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
