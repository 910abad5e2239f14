package io.discovery.fleet;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.Response;
import io.discovery.fleet.FleetJson.ServiceConsumer;
import io.discovery.fleet.FleetJson.ServiceConsumers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code consumers}. */
@Command(
    name = "consumers",
    description = {
      "Lists the machines that have asked for a service.",
      "DNS, HTTP, prepared queries, templates and Puppet count; looking at the service does not."
    })
public final class ConsumersCommand extends ApiVerb {
  @Mixin private FormatOption format;

  @Option(
      names = "-service",
      required = true,
      paramLabel = "<name>",
      description = "Name of the service.")
  private String service = "";

  @Override
  protected void run() {
    Response answer =
        client().send("GET", PercentEncoding.target("/v1/fleet/consumers/{}?stale", service)).ok();
    ServiceConsumers found = answer.as(ServiceConsumers.class);
    format.print(answer, () -> print(found));
  }

  private void print(ServiceConsumers found) {
    if (found.consumers().isEmpty()) {
      show("No lookup of " + service + " is recorded.");
    } else {
      Columns table = new Columns("Node", "Datacenter", "Last asked", "How");
      for (ServiceConsumer each : found.consumers()) {
        String through = each.through().isEmpty() ? "" : " (through " + each.through() + ")";
        table.row(
            each.node(), each.datacenter(), each.last(), String.join(", ", each.via()) + through);
      }
      table.print(out());
    }
    println("");
    show(
        found.since().isEmpty()
            ? "No agent has reported yet."
            : "Recorded since " + found.since() + ".");
    found.notes().forEach(note -> show(note));
  }
}
