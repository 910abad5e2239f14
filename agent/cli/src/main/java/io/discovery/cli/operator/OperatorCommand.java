package io.discovery.cli.operator;

import io.discovery.command.VerbGroup;
import io.discovery.snapshots.OperatorSnapshotsCommand;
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
      OperatorSnapshotsCommand.class,
      OperatorUsageCommand.class
    })
public final class OperatorCommand extends VerbGroup {}
