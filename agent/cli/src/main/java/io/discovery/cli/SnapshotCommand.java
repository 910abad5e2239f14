package io.discovery.cli;

import io.discovery.command.ApiException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code snapshot}: backups of the cluster's data. */
@Command(
    name = "snapshot",
    description = "Saves, lists, restores and inspects snapshots of the cluster's data.",
    subcommands = {
      SnapshotInspectCommand.class,
      SnapshotListCommand.class,
      SnapshotRestoreCommand.class,
      SnapshotSaveCommand.class
    })
final class SnapshotCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "Name a subcommand: inspect, list, restore or save.");
  }

  /** Returns the only argument of a subcommand as a file. */
  static Path file(List<String> arguments) {
    if (arguments.isEmpty()) {
      throw new ApiException("Missing FILE argument");
    }
    if (arguments.size() > 1) {
      throw new ApiException("Too many arguments (expected 1, got " + arguments.size() + ")");
    }
    return Path.of(arguments.getFirst());
  }
}
