package io.discovery.snapshots;

import io.discovery.command.ApiException;
import io.discovery.command.VerbGroup;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;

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
public final class SnapshotCommand extends VerbGroup {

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
