package io.discovery.simulator;

import io.discovery.fixtures.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Loads the simulator and the shell anew, with the edits of every {@link ShellBug}. One copy serves
 * all bugs, because the JVM interprets and compiles each copy again, which takes longer than the
 * runs.
 */
final class PatchedShell {
  /** The packages that refer to the shell. The others are shared, and so is their compiled code. */
  private static final Pattern OWN =
      Pattern.compile("io\\.discovery\\.(simulator(?!\\.disk\\.)|server|backend)\\..*");

  private final EditedClasses classes;

  /** Edits and compiles the files in an empty directory. */
  PatchedShell(Path directory) throws IOException {
    classes =
        new EditedClasses(OWN, UnaryOperator.identity())
            .edit(directory, Stream.of(ShellBug.values()).map(PatchedShell::edit).toList());
  }

  private static EditedClasses.Edit edit(ShellBug bug) {
    return new EditedClasses.Edit(
        bug, Path.of(bug.file).getName(0).toString(), bug.file, bug.edits);
  }

  /**
   * Searches on the edited shell.
   *
   * @param planted false for the same runs without the bug
   */
  Seeds.Found search(ShellBug bug, boolean planted, Seeds seeds) {
    return (Seeds.Found) classes.call(PatchedShell.class, "searchHere", bug.name(), planted, seeds);
  }

  /** Runs in the other class loader, so its arguments and its result have only shared types. */
  static Seeds.Found searchHere(String name, boolean planted, Seeds seeds) {
    ShellBug bug = ShellBug.valueOf(name);
    if (planted) {
      ShellBug.PLANTED.set(bug);
    }
    try {
      return seeds.search(Simulation.ofClusters(BugSeams.SOUND, ProvokingFaults.of(bug))::run);
    } finally {
      ShellBug.PLANTED.remove();
    }
  }
}
