package io.discovery.raft.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Replaces the log of a data directory with another one, and keeps the old log. Between the renames
 * the directory has no log, only one under a temporary name; the next start completes the
 * replacement.
 */
public final class LogReplacement {
  private static final String REBUILT = DataDirectory.RAFT + ".rebuilt";

  private final Path directory;
  private final Path unfinished;

  LogReplacement(Path directory) {
    this.directory = directory;
    this.unfinished = directory.resolve(DataDirectory.RAFT + ".unfinished");
  }

  /** Completes a replacement that an earlier process began. */
  static void finish(Path directory) throws IOException {
    Path log = directory.resolve(DataDirectory.RAFT);
    Path rebuilt = directory.resolve(REBUILT);
    if (!Files.exists(log) && Files.exists(rebuilt)) {
      Files.move(rebuilt, log, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /** An empty directory for the new log. */
  public FileDisk aside() throws IOException {
    FileDisk disk = FileDisk.at(unfinished);
    for (String each : disk.names()) {
      disk.delete(each);
    }
    return disk;
  }

  /**
   * Installs the log that was written {@link #aside}; durable when this returns.
   *
   * @return the new path of the old log, if there was one
   */
  public Optional<Path> replace() throws IOException {
    changeOwner();
    Path log = directory.resolve(DataDirectory.RAFT);
    Path rebuilt = directory.resolve(REBUILT);
    Files.move(unfinished, rebuilt, StandardCopyOption.ATOMIC_MOVE);
    Optional<Path> kept = Files.exists(log) ? Optional.of(unusedPath()) : Optional.empty();
    if (kept.isPresent()) {
      Files.move(log, kept.get(), StandardCopyOption.ATOMIC_MOVE);
    }
    finish(directory);
    FileDisk.at(directory).syncNames();
    return kept;
  }

  private Path unusedPath() {
    int number = 1;
    while (Files.exists(directory.resolve(DataDirectory.RAFT + ".before-" + number))) {
      number++;
    }
    return directory.resolve(DataDirectory.RAFT + ".before-" + number);
  }

  /**
   * An operator runs the recovery as root, but the agent does not run as root and must be able to
   * use the files.
   */
  private void changeOwner() throws IOException {
    PosixFileAttributes whole = Files.readAttributes(directory, PosixFileAttributes.class);
    List<Path> made = new ArrayList<>(List.of(unfinished, directory.resolve(DataDirectory.LOCK)));
    for (String each : FileDisk.at(unfinished).names()) {
      made.add(unfinished.resolve(each));
    }
    for (Path each : made) {
      PosixFileAttributeView view = Files.getFileAttributeView(each, PosixFileAttributeView.class);
      if (!view.readAttributes().owner().equals(whole.owner())) {
        view.setOwner(whole.owner());
        view.setGroup(whole.group());
      }
    }
  }
}
