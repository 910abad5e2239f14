package io.discovery.cli;

import io.discovery.command.VerbGroup;
import picocli.CommandLine.Command;

/** {@code operator raft}: the servers that replicate the log. */
@Command(
    name = "raft",
    description = "Shows and changes the servers that replicate the cluster's data.",
    subcommands = {
      RaftListPeersCommand.class,
      RaftRemovePeerCommand.class,
      RaftTransferLeaderCommand.class
    })
final class OperatorRaftCommand extends VerbGroup {}
