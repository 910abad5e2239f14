package io.discovery.templates;

import io.discovery.acl.Requirement;
import io.discovery.api.http.AddressTranslation;
import io.discovery.api.http.ListFilter;
import io.discovery.api.model.CatalogJson.HealthJson;
import io.discovery.api.model.CatalogJson.NodeJson;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.templates.Source.Found;
import io.discovery.templates.Source.Member;
import io.discovery.templates.Source.Selector;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates sources in one snapshot.
 *
 * @param others the other datacenters, nearest first
 */
record Selection(
    Snapshot state, String datacenter, List<String> others, AddressTranslation addresses) {

  /** The source's filter; refuses an invalid one. */
  static Predicate<Record> filter(Selector of) {
    return ListFilter.of(
        of.filter(), of.kind() == Source.Kind.NODES ? NodeJson.class : HealthJson.class);
  }

  private @Nullable QuerySelection query(Selector of) {
    Versioned<PreparedQuery> found = state.queries().matching(of.name());
    return found == null ? null : found.value().rendered(of.name()).selection();
  }

  private String service(Selector of) {
    QuerySelection query = of.kind() == Source.Kind.QUERY ? query(of) : null;
    return query == null ? of.name() : query.service();
  }

  /** The topics whose changes may change the source. */
  List<Topic> topics(Selector of) {
    return of.includeAbsent()
        ? Stream.concat(ownTopics(of).stream(), Stream.of(new Topic.Expected())).toList()
        : ownTopics(of);
  }

  private List<Topic> ownTopics(Selector of) {
    return switch (of.kind()) {
      case SERVICE -> List.of(new Topic.OfService(of.name()));
      case QUERY -> List.of(new Topic.Queries(), new Topic.OfService(service(of)));
      case SERVICES ->
          Stream.<Topic>concat(
                  Stream.of(new Topic.Services()),
                  serviceNames(of)
                      .filter(name -> definitions(name).anyMatch(it -> hasTags(of, it)))
                      .map(Topic.OfService::new))
              .toList();
      case NODES -> List.of(new Topic.Nodes());
      case KEY -> List.of(new Topic.Key(of.name()));
      case PREFIX -> List.of(new Topic.KeyPrefix(of.name()));
    };
  }

  /**
   * A client may read all of a source or nothing: a pool without its hidden part would look good.
   */
  List<Requirement> requirements(Selector of) {
    return switch (of.kind()) {
      case SERVICE, QUERY ->
          List.of(
              Requirement.read(Resource.SERVICE, service(of)), Requirement.readAll(Resource.NODE));
      case SERVICES ->
          List.of(
              new Requirement.Prefix(
                  Resource.SERVICE, FoldedNames.fold(of.name()), AclRule.Level.READ),
              Requirement.readAll(Resource.NODE));
      case NODES -> List.of(Requirement.readAll(Resource.NODE));
      case KEY -> List.of(Requirement.read(Resource.KEY, of.name()));
      case PREFIX -> List.of(new Requirement.Prefix(Resource.KEY, of.name(), AclRule.Level.READ));
    };
  }

  /**
   * Evaluates all sources. Of many services, only those are sent that have changed.
   *
   * @param since the index of an answer that the client has, or 0
   */
  Source.Answer answer(Map<String, Selector> sources, String cluster, long since) {
    long index = sources.values().stream().mapToLong(this::index).max().orElse(1);
    Map<String, Found> found = new TreeMap<>();
    Map<String, List<String>> unchanged = new TreeMap<>();
    Predicate<String> changed = name -> state.registry().indexOfService(name) > since;
    sources.forEach((name, source) -> {
      boolean absencesChanged = source.includeAbsent() && state.expected().index() > since;
      if (source.kind() == Source.Kind.SERVICES
          && since > 0
          && since <= index
          && !absencesChanged) {
        found.put(name, services(source, serviceNames(source).filter(changed)));
        unchanged.put(name, serviceNames(source).filter(changed.negate()).toList());
      } else {
        found.put(name, find(source));
      }
    });
    return new Source.Answer(index, found, cluster, unchanged);
  }

  /** At least the index of each of its topics; to find these among many services takes longer. */
  private long index(Selector of) {
    return of.kind() == Source.Kind.SERVICES
        ? state.index()
        : topics(of).stream().mapToLong(state::indexOf).max().orElse(1);
  }

  Found find(Selector of) {
    return switch (of.kind()) {
      case SERVICE -> new Found(members(of, candidates(of, of.name())).toList(), List.of(), "");
      case SERVICES -> services(of, serviceNames(of));
      case QUERY -> {
        QuerySelection query = query(of);
        yield query == null
            ? missing("prepared query", of)
            : new Found(
                members(of, query.instances(state.registry())).toList(),
                List.of(),
                "",
                List.of(),
                failover(of, query));
      }
      case NODES -> nodes(of);
      case KEY ->
          state
              .kv()
              .get(of.name())
              .map(it -> keys(List.of(it)))
              .orElseGet(() -> missing("key", of));
      case PREFIX -> keys(state.kv().below(of.name()));
    };
  }

  private static Found missing(String what, Selector of) {
    return new Found(List.of(), List.of(), "the %s %s does not exist".formatted(what, of.name()));
  }

  private Source.@Nullable Failover failover(Selector of, QuerySelection query) {
    Selector there =
        new Selector(
            Source.Kind.SERVICE,
            query.service(),
            query.tags(),
            of.filter(),
            true,
            query.onlyPassing(),
            query.ignoredChecks(),
            /* includeAbsent= */ false);
    return query.leavesDatacenter()
        ? new Source.Failover(
            query.otherDatacenters(others),
            query.merge(),
            there,
            query.serviceMeta(),
            query.nodeMeta())
        : null;
  }

  private Stream<String> serviceNames(Selector of) {
    String beginning = FoldedNames.fold(of.name());
    Stream<String> names = state.registry().services().keySet().stream();
    if (of.includeAbsent()) {
      names =
          Stream.concat(names, state.expected().byService().keySet().stream()).distinct().sorted();
    }
    return names.filter(name -> name.startsWith(beginning));
  }

  private List<Instance> instances(Selector of, String service) {
    return of.includeAbsent()
        ? Expectations.instances(state, service)
        : state.registry().instances(service);
  }

  private Found services(Selector of, Stream<String> names) {
    List<Member> firsts =
        names
            .map(name -> members(of, instances(of, name)).toList())
            .filter(all -> !all.isEmpty())
            .map(all ->
                all.getFirst()
                    .withTags(
                        all.stream()
                            .flatMap(it -> it.tags().stream())
                            .distinct()
                            .sorted()
                            .toList()))
            .toList();
    List<Member> members =
        firsts.stream().flatMap(each -> members(of, candidates(of, each.service()))).toList();
    return new Found(members, List.of(), "", firsts, null);
  }

  /** The instances of a service, without the work of collecting their checks. */
  private Stream<Service> definitions(String name) {
    return state.registry().service(name).stream()
        .flatMap(entry -> entry.instances().stream())
        .map(key ->
            Objects.requireNonNull(
                    state.registry().node(key.node()).orElseThrow().services().get(key.serviceId()))
                .value());
  }

  private List<Instance> candidates(Selector of, String service) {
    return of.healthy()
        ? QuerySelection.ofHealth(service, of.onlyPassing(), of.ignoredChecks())
            .instances(state.registry())
        : instances(of, service);
  }

  private static boolean hasTags(Selector of, Service service) {
    return of.tags().stream().allMatch(tag -> QuerySelection.meetsTag(service, tag));
  }

  private Stream<Member> members(Selector of, List<Instance> candidates) {
    Predicate<Record> filter = filter(of);
    return candidates.stream()
        .filter(it -> hasTags(of, it.service().value()))
        .filter(it -> of.filter().isEmpty() || filter.test(HealthJson.of(datacenter, it, false)))
        .map(it -> member(addresses.instance(it), of.healthy()));
  }

  /** Only in a list of healthy instances does the weight change with their health. */
  private Member member(Instance of, boolean healthy) {
    Service service = of.service().value();
    boolean warns = healthy && of.status() == CheckStatus.WARNING;
    return new Member(
        of.node().value().name(),
        service.id(),
        service.name(),
        of.effectiveAddress(),
        service.port(),
        warns ? service.weights().warning() : service.weights().passing(),
        service.tags().stream().sorted().toList(),
        service.meta(),
        of.node().value().meta(),
        of.node().value().address(),
        of.status().wireName(),
        datacenter);
  }

  private Found nodes(Selector of) {
    Predicate<Record> filter = filter(of);
    List<Member> members =
        state.registry().nodes().values().stream()
            .map(NodeEntry::node)
            .filter(it -> filter.test(NodeJson.of(datacenter, it)))
            .map(addresses::node)
            .map(Versioned::value)
            .map(it ->
                new Member(
                    it.name(),
                    "",
                    "",
                    it.address(),
                    0,
                    0,
                    List.of(),
                    it.meta(),
                    it.meta(),
                    it.address(),
                    "",
                    datacenter))
            .toList();
    return new Found(members, List.of(), "");
  }

  private static Found keys(List<Versioned<KvEntry>> entries) {
    List<Source.Key> keys = entries.stream().map(Versioned::value).map(Selection::key).toList();
    return new Found(List.of(), keys, "");
  }

  private static Source.Key key(KvEntry of) {
    String text = new String(of.value(), StandardCharsets.UTF_8);
    return new Source.Key(
        of.key(), text, !Arrays.equals(of.value(), text.getBytes(StandardCharsets.UTF_8)));
  }
}
