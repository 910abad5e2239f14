package io.discovery.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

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
final class OperatorCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "Name a subcommand: autopilot, datacenters, raft, recover or snapshots.");
  }
}
