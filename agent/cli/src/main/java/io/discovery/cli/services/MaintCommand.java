package io.discovery.cli.services;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.AgentJson.InterventionJson;
import io.discovery.command.ApiVerb;
import io.discovery.command.FormatOption;
import io.discovery.command.InstanceIds;
import io.discovery.command.Response;
import io.discovery.localstate.intervention.Intervention;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code maint}: maintenance mode of the node or of a service. */
@Command(
    name = "maint",
    description = {
      "Shows and changes the maintenance mode of this node and its services.",
      "Services in maintenance are not in DNS. The mode is kept across restarts.",
      "Without -enable or -disable: lists maintenance modes and drained services of this node."
    })
public final class MaintCommand extends ApiVerb {

  @Mixin private FormatOption format;

  @Mixin private InterventionOptions intervention;

  @Option(names = "-enable", description = "Enables maintenance mode.")
  private boolean enable;

  @Option(names = "-disable", description = "Disables maintenance mode.")
  private boolean disable;

  @Option(
      names = "-service",
      paramLabel = "<name>",
      description =
          "Name of the service, or id of its instance. Without this option, the command applies to"
              + " the whole node.")
  private String service = "";

  @Option(
      names = "-node",
      paramLabel = "<name>",
      description = "Node to act on, which may be an external node; default this node.")
  private String node = "";

  @Override
  protected void run() {
    if (enable && disable) {
      throw usageError("Only one of -enable or -disable may be provided.");
    }
    if (!enable && intervention.given()) {
      throw usageError("-reason, -for and -author may only be provided with -enable.");
    }
    if (!enable && !disable && !(service.isEmpty() && node.isEmpty())) {
      throw usageError(
          (service.isEmpty() ? "-node" : "-service") + " requires either -enable or -disable.");
    }
    if (!enable && !disable) {
      Response answer = client().get("/v1/agent/interventions");
      format.print(answer, () -> print(answer.list(InterventionJson.class)));
      return;
    }
    format.requireText();
    service = InstanceIds.one(client(), node, service);
    String wanted = "enable=" + enable + (enable ? intervention.query() : "");
    String now = "maintenance is now " + (enable ? "enabled" : "disabled");
    String done = service.isEmpty() ? "Node " + now : "Service " + now + " for \"" + service + '"';
    if (enable) {
      LastInstances.warnings(client(), node, service).forEach(this::warn);
    }
    if (!node.isEmpty()) {
      client()
          .put(
              PercentEncoding.target("/v1/operator/maintenance/{}?service={}&", node, service)
                  + wanted);
      println(done + " on " + node);
      return;
    }
    String path =
        service.isEmpty()
            ? "/v1/agent/maintenance"
            : "/v1/agent/service/maintenance/" + PercentEncoding.encode(service);
    client().put(path + "?" + wanted);
    println(done);
    report(
        new InterventionEffect(
            client(), new Intervention.Key(Intervention.Kind.MAINTENANCE, service)));
  }

  /** As in Consul, the command succeeds without servers: scripts run it at boot and shutdown. */
  private void report(InterventionEffect effect) {
    String pending = effect.awaitCatalog();
    if (!pending.isEmpty()) {
      err().println(pending);
    }
    if (disable) {
      effect.remaining().forEach(this::warn);
    }
  }

  /** Prints Consul's list, extended by author and end. */
  private void print(List<InterventionJson> interventions) {
    for (var each : interventions) {
      if (each.serviceId().isEmpty()) {
        println("Node:");
        line("Name", client().self().config().nodeName());
      } else {
        println("Service:");
        line("ID", each.serviceId());
      }
      if (each.kind().equals("weight")) {
        line("Weight", each.weight() + (each.weight() == 0 ? " (drained)" : ""));
      }
      line("Reason", each.reason());
      line("Author", each.author());
      line("Until", each.until());
      println("");
    }
  }

  private void line(String name, String value) {
    if (!value.isEmpty()) {
      show("  %-8s%s".formatted(name + ":", value));
    }
  }
}
