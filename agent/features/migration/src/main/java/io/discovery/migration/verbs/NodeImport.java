package io.discovery.migration.verbs;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Mirrored;
import io.discovery.localstate.CheckOutput;
import io.discovery.migration.consul.ConsulJson.CheckEntry;
import io.discovery.migration.consul.ConsulJson.NodeEntry;
import io.discovery.migration.consul.ConsulJson.NodeServices;
import io.discovery.migration.consul.ConsulJson.ServiceEntry;
import io.discovery.migration.verbs.ImportRun.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Imports the nodes that have no agent, with their services and checks. A node that is mirrored is
 * taken over: it loses its markers, and so stays when the mirror ends.
 */
record NodeImport(ImportRun run) {
  private static final String NODES = "nodes";
  private static final String SERVICES = "services";
  private static final String REGISTER = "/v1/catalog/register";

  static boolean hasAgent(List<CheckEntry> checks) {
    return checks.stream().anyMatch(each -> each.checkId().equals(Check.SERF_HEALTH));
  }

  void copy(ConsulState state) {
    run.kinds(NODES, SERVICES);
    for (String name : state.unreadableNodes) {
      String why =
          "Consul's API cannot look up this node name; register the node under another name";
      run.count(NODES, name, Outcome.REFUSED, why);
    }
    state.nodes.forEach((name, machine) -> {
      if (hasAgent(machine.checks())) {
        omit(name, machine);
      } else {
        copy(name, machine);
      }
    });
  }

  private void omit(String name, ConsulState.Machine machine) {
    run.omitted(
        "nodes with a Consul agent: they register themselves once they run a discovery agent; until"
            + " then, use consul_mirror to copy their services",
        name);
    for (CheckEntry check : machine.checks()) {
      String id = check.checkId();
      if (id.equals("_node_maintenance") || id.startsWith("_service_maintenance:")) {
        run.omitted(
            "nodes or instances in maintenance: maintenance ends when you replace the node's Consul"
                + " agent; afterwards, enable it again with `discovery maint`",
            (name + " " + check.serviceId()).strip());
      }
    }
  }

  private void copy(String name, ConsulState.Machine theirs) {
    NodeServices found =
        NodeServices.of(run.ours.get("/v1/catalog/node/" + PercentEncoding.encode(name)))
            .orElse(null);
    List<CheckEntry> checks =
        run.ours.get("/v1/health/node/" + PercentEncoding.encode(name)).list(CheckEntry.class);
    if (hasAgent(checks)) {
      run.omitted(
          "nodes that already run a discovery agent; define their services on those nodes", name);
      return;
    }
    Map<String, CheckEntry> ourChecks = ImportRun.by(CheckEntry::checkId, checks);
    Map<String, Object> node = registration(theirs.node());
    Part whole =
        new Part(
            "", node, Outcome.of(node, found == null ? null : registration(found.node())), theirs);
    // A new node comes first, with the checks that apply to its services. A mirrored one comes
    // last: once it has no marker, the mirror removes the services that still have one.
    if (found == null && !write(NODES, name, whole, ourChecks)) {
      return;
    }
    for (ServiceEntry each : theirs.services()) {
      if (each.kind().isEmpty()) {
        Outcome outcome = Outcome.of(each, found == null ? null : found.services().get(each.id()));
        Map<String, Object> service =
            Map.of(
                "Node",
                name,
                "Address",
                theirs.node().address(),
                "SkipNodeUpdate",
                true,
                "Service",
                each);
        write(
            SERVICES,
            name + "/" + each.id(),
            new Part(each.id(), service, outcome, theirs),
            ourChecks);
      } else {
        run.omitted("proxies and gateways: discovery has no service mesh", name + "/" + each.id());
      }
    }
    if (found != null) {
      write(NODES, name, whole, ourChecks);
    }
  }

  /**
   * A node or one of its services.
   *
   * @param serviceId empty for the node
   * @param outcome without regard to its checks
   */
  private record Part(
      String serviceId,
      Map<String, Object> registration,
      Outcome outcome,
      ConsulState.Machine machine) {}

  private boolean write(String kind, String name, Part part, Map<String, CheckEntry> ourChecks) {
    List<CheckEntry> checks =
        part.machine().checks().stream()
            .filter(each -> each.serviceId().equals(part.serviceId()))
            .map(each -> stored(each, each.type()))
            .toList();
    String marker = Mirrored.markerId(part.serviceId());
    boolean differs = ourChecks.containsKey(marker);
    // Only the mirror writes an entry that has a marker. Checks have results, which are no edits.
    if (!differs && run.refusesToReplace(kind, name, part.outcome())) {
      return true;
    }
    if (differs) {
      Map<String, String> request = Map.of("Node", part.machine().node().node(), "CheckID", marker);
      String refusal = run.put("/v1/catalog/deregister", Json.write(request));
      if (!refusal.isEmpty()) {
        return run.count(kind, name, Outcome.CHANGED, refusal);
      }
    }
    for (CheckEntry each : checks) {
      CheckEntry ours = ourChecks.get(each.checkId());
      // A check that has lost its type in Consul gets that of its definition here.
      differs |=
          ours == null || !each.equals(stored(ours, each.type().isEmpty() ? "" : ours.type()));
    }
    Outcome outcome = differs && part.outcome() == Outcome.EQUAL ? Outcome.CHANGED : part.outcome();
    Map<String, Object> body = new HashMap<>(part.registration());
    body.put("Checks", checks);
    return run.replace(kind, name, outcome, REGISTER, body);
  }

  private static Map<String, Object> registration(NodeEntry of) {
    Map<String, String> addresses = new TreeMap<>(of.taggedAddresses());
    addresses.values().removeIf(String::isEmpty);
    return Map.of(
        "ID",
        of.id(),
        "Node",
        of.node(),
        "Address",
        of.address(),
        "TaggedAddresses",
        addresses,
        "NodeMeta",
        of.meta());
  }

  /** The check as our catalog stores it. */
  private static CheckEntry stored(CheckEntry of, String type) {
    return new CheckEntry(
        "",
        of.checkId(),
        of.name(),
        of.status(),
        of.notes(),
        CheckOutput.head(of.output()),
        of.serviceId(),
        type,
        Normalized.of(of.definition(), "Interval", "Timeout", "DeregisterCriticalServiceAfter"));
  }
}
