package io.discovery.dns;

import io.discovery.catalog.Topic;
import io.discovery.catalog.fleet.ServiceLookup;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.catalog.values.Versioned;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Answers for prepared queries. The query is evaluated here, on the topics of its service in each
 * datacenter, so an answer stays in the cache until one of those or the query changes.
 */
record QueryAnswers(DnsSettings settings, ServiceAnswers services) {

  /** The instances of one datacenter. */
  private record Found(String datacenter, List<Instance> instances) {}

  /** The query of a name in a known datacenter; null if there is none. */
  @Nullable PreparedQuery resolve(QueryName.Query name, Lookup lookup) {
    return lookup.queries(in(home(name), new Topic.OfQuery(name.labels()))).resolve(name.labels());
  }

  /** The topic with the instances in the datacenter of the query. */
  Topic topic(QueryName.Query name, PreparedQuery query) {
    return query.hasToken() && isOwn(home(name))
        ? new Topic.OfQuery(name.labels())
        : in(home(name), new Topic.OfService(query.selection().service()));
  }

  /**
   * @param question its registry is that of {@link #topic}
   */
  Answer answer(Question question, QueryName.Query name, PreparedQuery query) {
    QuerySelection selection = query.selection();
    question.lookup().asksFor(selection.service(), home(name), ServiceLookup.Via.QUERY);
    List<Found> found = new ArrayList<>();
    List<Instance> atHome = selection.instances(question.registry());
    if (!atHome.isEmpty()) {
      found.add(new Found(home(name), atHome));
    }
    if (selection.leavesDatacenter() && (found.isEmpty() || selection.merge())) {
      addOthers(found, home(name), selection, question.lookup());
      if (found.isEmpty() && !readsAll(home(name), selection, question.lookup())) {
        return Answer.failure(question);
      }
    }
    List<SelectedInstance> selected = new ArrayList<>();
    int ttl =
        query.ttl().isEmpty() ? settings.serviceTtls().of(selection.service()) : query.ttlSeconds();
    for (int i = 0; i < found.size(); i++) {
      Found each = found.get(i);
      ToLongFunction<Instance> distance =
          isOwn(each.datacenter()) ? distance(selection.near(), question.lookup()) : _ -> 0;
      add(selected, each, SelectedInstance.FIRST_PRIORITY + i, distance, ttl);
    }
    String service = FoldedNames.fold(selection.service());
    return services.records(
        question,
        name.zone(),
        selected,
        new AnswerDependencies.OfService(service, question.registry().services().get(service)));
  }

  /** Whether no datacenter of the query is skipped. */
  private boolean readsAll(String home, QuerySelection selection, Lookup lookup) {
    return lookup.knowsDatacenters()
        && selection.failover(home, settings.datacenter(), lookup.datacenters()).stream()
            .allMatch(KnownDatacenter::reachable);
  }

  private void addOthers(List<Found> found, String home, QuerySelection selection, Lookup lookup) {
    Topic.OfService service = new Topic.OfService(selection.service());
    for (KnownDatacenter each :
        selection.failover(home, settings.datacenter(), lookup.datacenters())) {
      if (each.reachable()) {
        Registry registry = lookup.ofDispensable(in(each.name(), service));
        List<Instance> instances = selection.instances(registry);
        if (!instances.isEmpty()) {
          lookup.asksFor(selection.service(), each.name(), ServiceLookup.Via.QUERY);
          found.add(new Found(each.name(), instances));
          if (!selection.merge()) {
            return;
          }
        }
      }
    }
  }

  /** Instances at the same distance get the same rank, so that they share the load. */
  private static void add(
      List<SelectedInstance> selected,
      Found found,
      int priority,
      ToLongFunction<Instance> distance,
      int ttl) {
    List<Instance> sorted = new ArrayList<>(found.instances());
    sorted.sort(Comparator.comparingLong(distance));
    int rank = selected.size();
    for (int i = 0; i < sorted.size() && selected.size() < ServiceAnswers.MAX_INSTANCES; i++) {
      if (i > 0 && distance.applyAsLong(sorted.get(i)) > distance.applyAsLong(sorted.get(i - 1))) {
        rank++;
      }
      selected.add(new SelectedInstance(sorted.get(i), found.datacenter(), priority, rank, ttl));
    }
  }

  private static ToLongFunction<Instance> distance(String near, Lookup lookup) {
    if (near.isEmpty()) {
      return _ -> 0;
    }
    Distances distances = lookup.distances();
    String from =
        switch (near) {
          case QuerySelection.NEAR_AGENT -> distances.ownNode();
          case QuerySelection.NEAR_CLIENT -> nodeOfClient(lookup);
          default -> near;
        };
    return instance -> {
      String node = instance.node().value().name();
      // The node itself is first, also if it has no coordinate yet.
      return node.equalsIgnoreCase(from) ? -1 : distances.nanos(from, node);
    };
  }

  private static String nodeOfClient(Lookup lookup) {
    InetAddress client = lookup.client();
    if (client == null) {
      return "";
    }
    String address = client.getHostAddress();
    Versioned<Node> node = lookup.ofDispensable(new Topic.OfAddress(address)).nodeAt(address);
    return node == null ? "" : node.value().name();
  }

  private String home(QueryName.Query name) {
    return name.datacenter().isEmpty() ? settings.datacenter() : name.datacenter();
  }

  private boolean isOwn(String datacenter) {
    return datacenter.equals(settings.datacenter());
  }

  private Topic in(String datacenter, Topic.Subscribable topic) {
    return isOwn(datacenter) ? topic : new Topic.Remote(datacenter, topic);
  }
}
