package io.discovery.fleet;

import io.discovery.api.model.LookupsJson;
import io.discovery.api.model.LookupsJson.UsedService;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.MachineService;
import io.discovery.catalog.fleet.ServiceLookup;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.document.text.Phrases;
import io.discovery.fleet.FleetJson.ServiceConsumer;
import io.discovery.fleet.FleetJson.ServiceConsumers;
import io.discovery.fleet.part.FleetState;
import io.discovery.fleet.part.LastLookup;
import io.discovery.fleet.part.LookupHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists the machines that have asked the agents of this datacenter for a service.
 *
 * @param shows whether the reader may see the node of that name
 */
record Consumers(Snapshot state, String datacenter, Predicate<String> shows) {
  /** Machines that a note names. */
  private static final int NAMED = 3;

  /**
   * Lists the consumers of a service.
   *
   * @param home the datacenter of the service; empty for this one
   * @param now seconds since the epoch
   */
  ServiceConsumers of(String service, String home, long now) {
    String folded = FoldedNames.fold(service);
    List<ServiceConsumer> found = new ArrayList<>();
    FleetState.in(state)
        .machines()
        .forEach((node, record) -> {
          for (LastLookup each : record.lookups().all()) {
            if (each.lookup().service().equals(folded)
                && each.lookup().datacenter().equalsIgnoreCase(home)) {
              ServiceConsumer consumer = consumer(name(node), each);
              if (shows.test(consumer.node())) {
                found.add(consumer);
              }
            }
          }
        });
    long first =
        FleetState.in(state).machines().values().stream()
            .mapToLong(each -> each.lookups().since())
            .filter(since -> since > 0)
            .min()
            .orElse(0);
    long since = first == 0 ? 0 : Math.max(first, now - LookupHistory.KEPT.toSeconds());
    return new ServiceConsumers(service, FleetJson.time(since), merged(found), notes(since));
  }

  /** The other direction: what a machine has asked any agent of this datacenter for. */
  LookupsJson by(String machine, Predicate<String> showsService) {
    List<UsedService> found = new ArrayList<>();
    FleetState.in(state)
        .machines()
        .forEach((node, record) -> {
          for (LastLookup each : record.lookups().all()) {
            ServiceLookup lookup = each.lookup();
            // Most lookups are an agent's own, and need no search for their client.
            if (lookup.client().isEmpty() && !node.equalsIgnoreCase(machine)) {
              continue;
            }
            ServiceConsumer consumer = consumer(name(node), each);
            if (consumer.node().equalsIgnoreCase(machine)
                && consumer.datacenter().equals(datacenter)
                && MachineService.of(lookup.service()).isEmpty()
                && showsService.test(lookup.service())) {
              found.add(
                  new UsedService(
                      lookup.service(),
                      lookup.datacenter(),
                      consumer.via().getFirst(),
                      consumer.last()));
            }
          }
        });
    found.sort(Comparator.comparing(UsedService::last).reversed());
    return new LookupsJson(FleetState.in(state).of(machine).lookups().since() > 0, found);
  }

  private ServiceConsumer consumer(String agent, LastLookup of) {
    String[] client = of.lookup().client().split("/", 2);
    boolean remote = client.length > 1;
    String node = remote ? client[0] : client[0].isEmpty() ? agent : name(client[0]);
    // Any server may execute a query, so its name would tell nothing.
    boolean direct = node.equals(agent) || of.lookup().via() == ServiceLookup.Via.QUERY;
    return new ServiceConsumer(
        node,
        remote ? client[1] : datacenter,
        FleetJson.time(of.time()),
        List.of(of.lookup().via().name().toLowerCase(Locale.ROOT)),
        direct || !shows.test(agent) ? "" : agent);
  }

  /** The name of the node with this folded name or address; the same text if there is none. */
  private String name(String machine) {
    NodeEntry entry = state.registry().findNode(machine);
    Versioned<Node> node = entry == null ? state.registry().nodeAt(machine) : entry.node();
    return node == null ? machine : node.value().name();
  }

  /** One element for each machine, the latest first. */
  static List<ServiceConsumer> merged(List<ServiceConsumer> all) {
    Map<String, ServiceConsumer> machines = new LinkedHashMap<>();
    all.stream()
        .sorted(Comparator.comparing(ServiceConsumer::last).reversed())
        .forEachOrdered(each ->
            machines.merge(
                FoldedNames.fold(each.node() + "/" + each.datacenter()), each, Consumers::both));
    return List.copyOf(machines.values());
  }

  private static ServiceConsumer both(ServiceConsumer later, ServiceConsumer earlier) {
    List<String> via =
        Stream.concat(later.via().stream(), earlier.via().stream()).distinct().sorted().toList();
    return new ServiceConsumer(
        later.node(), later.datacenter(), later.last(), via, later.through());
  }

  private List<String> notes(long since) {
    long dayLater = since + Duration.ofDays(1).toSeconds();
    return Stream.of(
            note(
                "Not seen: lookups on %s. Their agents have not reported yet.",
                it -> it.since() == 0),
            note("The record is at least a day shorter on %s.", it -> it.since() > dayLater),
            note(
                "Some lookups on %s were dropped, because there were too many.",
                it -> it.dropped() > 0))
        .filter(note -> !note.isEmpty())
        .toList();
  }

  /** The text with the machines that it applies to; empty if there are none. */
  private String note(String text, Predicate<LookupHistory> applies) {
    List<String> nodes =
        state.registry().nodes().values().stream()
            .filter(each -> VersionsEndpoint.hasAgent(state, each))
            .map(each -> each.node().value().name())
            .filter(
                name -> applies.test(FleetState.in(state).of(name).lookups()) && shows.test(name))
            .toList();
    return nodes.isEmpty() ? "" : text.replace("%s", Phrases.list(nodes, NAMED));
  }
}
