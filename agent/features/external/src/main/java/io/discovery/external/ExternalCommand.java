package io.discovery.external;

import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.Response;
import io.discovery.external.ExternalJson.ServiceJson;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code external}. */
@Command(
    name = "external",
    description = {
      "Lists the services on machines without an agent, and who checks them.",
      "Exits with 1 if a service is not checked."
    })
public final class ExternalCommand extends ApiVerb {
  @Mixin private FormatOption format;

  @Override
  protected void run() {
    boolean json = format.isJson();
    Response answer = client().get("/v1/external/services?pretty");
    List<ServiceJson> services = answer.list(ServiceJson.class);
    if (json) {
      println(answer.text().strip());
    } else if (services.isEmpty()) {
      println("No server declares an external service.");
    } else {
      Columns table =
          new Columns("Node", "ID", "Checked by", "Confirmed by", "Declared on", "File");
      services.forEach(each ->
          table.row(
              each.node(),
              each.id(),
              orDash(each.runner()),
              orDash(each.confirmer()),
              orDash(String.join(",", each.declaredBy())),
              orDash(each.file())));
      table.print(out());
    }
    for (ServiceJson each : services) {
      if (!each.problem().isEmpty()) {
        warn(each.node() + "/" + each.id() + " is not checked: " + each.problem());
        failIf(true);
      }
    }
  }

  private static String orDash(String text) {
    return text.isEmpty() ? "-" : text;
  }
}
