package io.discovery.migration.verbs;

import io.discovery.catalog.Check;
import io.discovery.catalog.Mirrored;
import io.discovery.command.ApiClient;
import io.discovery.command.JsonValues;
import io.discovery.document.Durations;
import io.discovery.document.Position;
import io.discovery.document.Value;
import io.discovery.localstate.CheckOutput;
import io.discovery.migration.verbs.ImportRun.Outcome;
import java.util.List;
import java.util.Map;

/**
 * Imports the nodes that have no agent, with their services and checks. A node that is mirrored is
 * taken over: it loses its markers, and so stays when the mirror ends.
 */
final class NodeImport {
  private static final String NODES = "nodes";
  private static final String SERVICES = "services";
  private static final String REGISTER = "/v1/catalog/register";

  private final ImportRun run;

  NodeImport(ImportRun run) {
    this.run = run;
  }

  static boolean hasAgent(List<Value> checks) {
    return checks.stream()
        .anyMatch(each -> JsonValues.text(each, "CheckID").equals(Check.SERF_HEALTH));
  }

  void copy(ConsulState state) {
    run.kinds(NODES, SERVICES);
    for (String name : state.unreadableNodes) {
      String why = "Consul's API cannot be asked for this name; register the node under another";
      run.count(NODES, name, Outcome.REFUSED, why);
    }
    state.nodes.forEach(
        (name, machine) -> {
          if (hasAgent(machine.checks())) {
            omit(name, machine);
          } else {
            copy(name, machine);
          }
        });
  }

  private void omit(String name, ConsulState.Machine machine) {
    run.omitted(
        "nodes with a Consul agent: their own agents register them, and until then consul_mirror"
            + " answers their services",
        name);
    for (Value check : machine.checks()) {
      String id = JsonValues.text(check, "CheckID");
      if (id.equals("_node_maintenance") || id.startsWith("_service_maintenance:")) {
        run.omitted(
            "maintenances: they end with Consul's agent; repeat them with `discovery maint`",
            (name + " " + JsonValues.text(check, "ServiceID")).strip());
      }
    }
  }

  private void copy(String name, ConsulState.Machine theirs) {
    Value entry = run.ours.get("/v1/catalog/node/" + ApiClient.encode(name)).json();
    List<Value> checks =
        JsonValues.items(run.ours.get("/v1/health/node/" + ApiClient.encode(name)).json());
    if (hasAgent(checks)) {
      run.omitted("nodes that have an agent of discovery: define their services there", name);
      return;
    }
    Value node = node(theirs.node());
    Value found = JsonValues.member(entry, "Node");
    Map<String, Value> ourChecks = JsonEntries.by("CheckID", checks);
    Value registration =
        JsonEntries.with(
            JsonEntries.with(node, "Meta", null), "NodeMeta", JsonValues.member(node, "Meta"));
    Part whole =
        new Part("", registration, Outcome.of(node, found == null ? null : node(found)), theirs);
    // A new node comes first, with the checks that apply to its services. A mirrored one comes
    // last: once it has no marker, the mirror removes the services that still have one.
    if (found == null && !write(NODES, name, whole, ourChecks)) {
      return;
    }
    Map<String, Value> ourServices = JsonValues.members(JsonValues.member(entry, "Services"));
    Value on = JsonEntries.only(node, "Node", "Address");
    on = JsonEntries.with(on, "SkipNodeUpdate", new Value.Bool(Position.START, true));
    for (Value each : theirs.services()) {
      String id = JsonValues.text(each, "ID");
      if (JsonValues.text(each, "Kind").isEmpty()) {
        Value ours = ourServices.get(id);
        Outcome outcome = Outcome.of(service(each), ours == null ? null : service(ours));
        Part part = new Part(id, JsonEntries.with(on, "Service", service(each)), outcome, theirs);
        write(SERVICES, name + "/" + id, part, ourChecks);
      } else {
        run.omitted("proxies and gateways: there is no service mesh", name + "/" + id);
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
      String serviceId, Value registration, Outcome outcome, ConsulState.Machine machine) {}

  private boolean write(String kind, String name, Part part, Map<String, Value> ourChecks) {
    List<Value> checks =
        part.machine().checks().stream()
            .filter(each -> JsonValues.text(each, "ServiceID").equals(part.serviceId()))
            .map(NodeImport::check)
            .toList();
    String marker = Mirrored.markerId(part.serviceId());
    boolean differs = ourChecks.containsKey(marker);
    if (differs) {
      Value node = JsonEntries.only(part.registration(), "Node");
      String refusal =
          run.put(
              "/v1/catalog/deregister",
              JsonEntries.with(node, "CheckID", JsonEntries.text(marker)));
      if (!refusal.isEmpty()) {
        return run.count(kind, name, Outcome.CHANGED, refusal);
      }
    }
    for (Value each : checks) {
      Value ours = ourChecks.get(JsonValues.text(each, "CheckID"));
      differs |= ours == null || !JsonEntries.isSame(each, check(ours));
    }
    Outcome outcome = differs && part.outcome() == Outcome.EQUAL ? Outcome.CHANGED : part.outcome();
    Value body = JsonEntries.with(part.registration(), "Checks", JsonEntries.list(checks));
    return run.write(kind, name, outcome, REGISTER, body);
  }

  private static Value node(Value of) {
    return JsonEntries.only(of, "ID", "Node", "Address", "TaggedAddresses", "Meta");
  }

  private static Value service(Value of) {
    return JsonEntries.only(
        of,
        "ID",
        "Service",
        "Tags",
        "Address",
        "Port",
        "TaggedAddresses",
        "Meta",
        "Weights",
        "EnableTagOverride");
  }

  /** The check as our catalog stores it. */
  private static Value check(Value of) {
    String name = JsonValues.text(of, "Name").isEmpty() ? "CheckID" : "Name";
    Value check = JsonEntries.with(of, "Name", JsonValues.member(of, name));
    check =
        JsonEntries.with(
            check, "Output", JsonEntries.text(CheckOutput.head(JsonValues.text(of, "Output"))));
    if (JsonValues.member(of, "Definition") instanceof Value.Obj given) {
      Value definition = given;
      for (String key : List.of("Interval", "Timeout", "DeregisterCriticalServiceAfter")) {
        // The API writes a duration as text, a snapshot in nanoseconds.
        if (JsonValues.member(given, key) instanceof Value.Text text) {
          definition = JsonEntries.with(definition, key, nanoseconds(text));
        }
      }
      check = JsonEntries.with(check, "Definition", definition);
    }
    return JsonEntries.only(
        check, "CheckID", "Name", "Status", "Notes", "Output", "ServiceID", "Type", "Definition");
  }

  /** What is no duration stays, so that the agent refuses it with the reason. */
  private static Value nanoseconds(Value.Text text) {
    return Durations.parse(text.text())
        .<Value>map(time -> new Value.Num(text.at(), Long.toString(time.toNanos())))
        .orElse(text);
  }
}
