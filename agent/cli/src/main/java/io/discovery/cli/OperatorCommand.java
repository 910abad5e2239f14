package io.discovery.cli;

import io.discovery.command.VerbGroup;
import picocli.CommandLine.Command;

/** {@code operator}: manages the servers. */
@Command(
    name = "operator",
    description = "Manages the servers of the cluster.",
    subcommands = {
      OperatorAutopilotCommand.class,
      OperatorDatacentersCommand.class,
      OperatorRaftCommand.class,
      OperatorRecoverCommand.class,
      OperatorSnapshotsCommand.class
    })
final class OperatorCommand extends VerbGroup {}
