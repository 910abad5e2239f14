package io.discovery.cli;

import io.discovery.command.VerbGroup;
import picocli.CommandLine.Command;

/** {@code catalog}: datacenters, nodes and services. */
@Command(
    name = "catalog",
    description = "Lists the datacenters, nodes and services of the cluster.",
    subcommands = {
      CatalogDatacentersCommand.class,
      CatalogNodesCommand.class,
      CatalogServicesCommand.class
    })
final class CatalogCommand extends VerbGroup {}
