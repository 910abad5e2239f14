package io.discovery.cli;

import io.discovery.command.ApiVerb;
import picocli.CommandLine.Command;

/** {@code catalog datacenters}. */
@Command(name = "datacenters", description = "Lists the known datacenters.")
final class CatalogDatacentersCommand extends ApiVerb {

  @Override
  protected void run() {
    Json.items(client().get("/v1/catalog/datacenters").json())
        .forEach(name -> out().println(Json.text(name)));
  }
}
