package io.discovery.templates;

import io.discovery.acl.Requirement;
import io.discovery.api.http.ListFilter;
import io.discovery.api.model.CatalogJson.HealthJson;
import io.discovery.api.model.CatalogJson.NodeJson;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.templates.Source.Found;
import io.discovery.templates.Source.Member;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates sources in one snapshot. */
record Selection(Snapshot state, String datacenter) {
  /** The source's filter; refuses an invalid one. */
  static Predicate<Record> filter(Source of) {
    return ListFilter.of(
        of.filter(), of.kind() == Source.Kind.NODES ? NodeJson.class : HealthJson.class);
  }

  private @Nullable QuerySelection query(Source of) {
    Versioned<PreparedQuery> found = state.queries().matching(of.name());
    return found == null ? null : found.value().rendered(of.name()).selection();
  }

  private String service(Source of) {
    QuerySelection query = of.kind() == Source.Kind.QUERY ? query(of) : null;
    return query == null ? of.name() : query.service();
  }

  /** The topics whose changes may change the source. */
  List<Topic> topics(Source of) {
    return switch (of.kind()) {
      case SERVICE -> List.of(new Topic.OfService(of.name()));
      case QUERY -> List.of(new Topic.Queries(), new Topic.OfService(service(of)));
      case NODES -> List.of(new Topic.Nodes());
      case KEY -> List.of(new Topic.Key(of.name()));
      case PREFIX -> List.of(new Topic.KeyPrefix(of.name()));
    };
  }

  /**
   * A client may read all of a source or nothing: a pool without its hidden part would look good.
   */
  List<Requirement> requirements(Source of) {
    return switch (of.kind()) {
      case SERVICE, QUERY ->
          List.of(
              Requirement.read(Resource.SERVICE, service(of)), Requirement.readAll(Resource.NODE));
      case NODES -> List.of(Requirement.readAll(Resource.NODE));
      case KEY -> List.of(Requirement.read(Resource.KEY, of.name()));
      case PREFIX -> List.of(new Requirement.Prefix(Resource.KEY, of.name(), AclRule.Level.READ));
    };
  }

  Found find(Source of) {
    return switch (of.kind()) {
      case SERVICE -> {
        List<Instance> all = state.registry().instances(of.name());
        InstanceSelection answered = InstanceSelection.of(all, false);
        yield instances(of, all.stream().filter(it -> !of.healthy() || answered.selects(it)));
      }
      case QUERY -> {
        QuerySelection query = query(of);
        yield query == null
            ? missing("prepared query", of)
            : instances(of, query.instances(state.registry()).stream());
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

  private static Found missing(String what, Source of) {
    return new Found(List.of(), List.of(), "the %s %s does not exist".formatted(what, of.name()));
  }

  private Found instances(Source of, Stream<Instance> candidates) {
    Predicate<Record> filter = filter(of);
    List<Member> members =
        candidates
            .filter(
                it ->
                    of.tags().stream()
                        .allMatch(tag -> QuerySelection.meetsTag(it.service().value(), tag)))
            .filter(
                it -> of.filter().isEmpty() || filter.test(HealthJson.of(datacenter, it, false)))
            .map(it -> member(it, of.healthy()))
            .toList();
    return new Found(members, List.of(), "");
  }

  /** Only a list of healthy instances changes with their health. */
  private static Member member(Instance of, boolean healthy) {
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
        of.node().value().meta());
  }

  private Found nodes(Source of) {
    Predicate<Record> filter = filter(of);
    List<Member> members =
        state.registry().nodes().values().stream()
            .map(NodeEntry::node)
            .filter(it -> filter.test(NodeJson.of(datacenter, it)))
            .map(Versioned::value)
            .map(
                it ->
                    new Member(
                        it.name(), "", "", it.address(), 0, 0, List.of(), it.meta(), it.meta()))
            .toList();
    return new Found(members, List.of(), "");
  }

  private static Found keys(List<Versioned<KvEntry>> entries) {
    List<Source.Key> keys =
        entries.stream()
            .map(Versioned::value)
            .map(it -> new Source.Key(it.key(), new String(it.value(), StandardCharsets.UTF_8)))
            .toList();
    return new Found(List.of(), keys, "");
  }
}
