package io.discovery.config.files;

import io.discovery.document.Problem;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Files in definition directories that are not read; otherwise a mistyped extension would not be
 * noticed. Used by the files thread.
 */
final class UnreadFiles {
  private static final Logger LOG = System.getLogger("io.discovery.files");

  /** Most files that are reported for all directories together. */
  static final int MAX_FILES = 100;

  private final Set<Path> logged = new HashSet<>();

  /** The files that the last scan found. */
  private Set<Path> lastFound = Set.of();

  private boolean scanned;

  /** The files in the directories that are not read, with the reason. */
  static SortedMap<Path, Problem> in(Collection<WatchedPath> roots) {
    SortedMap<Path, Problem> found = new TreeMap<>();
    for (WatchedPath root : roots) {
      if (root.single()) {
        continue;
      }
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(root.path())) {
        for (Path entry : entries) {
          if (found.size() == MAX_FILES) {
            String reason =
                "contains more ignored files; only the first " + MAX_FILES + " are reported";
            found.put(
                root.path(),
                FileProbe.problem(
                    root.path(), reason, "move the ignored files to another directory"));
            return found;
          }
          // A definition is read, or refused with a reason.
          if (!root.isDefinition(entry)
              && roots.stream().noneMatch(each -> each.path().equals(entry))) {
            String name = String.valueOf(entry.getFileName());
            // .git and the targets of the links in a mounted ConfigMap are not meant to be read.
            if (!name.startsWith(".") || !Files.isDirectory(entry)) {
              found.put(entry, whyUnread(entry, name));
            }
          }
        }
      } catch (IOException | DirectoryIteratorException e) {
        // The problem of a directory that cannot be listed is reported separately.
      }
    }
    return found;
  }

  private static Problem whyUnread(Path path, String name) {
    if (Files.isDirectory(path)) {
      return FileProbe.problem(
          path,
          "is a directory, and subdirectories are not read",
          "pass it with another -config-dir");
    }
    if (name.startsWith(".")) {
      return FileProbe.problem(
          path,
          "is hidden, so no definitions are read from it",
          "rename the file if it contains definitions");
    }
    return name.endsWith("~")
        ? FileProbe.problem(
            path, "has the name of a backup file, so it is not read", "remove it, or rename it")
        : FileProbe.problem(
            path,
            "is not read because of its extension",
            "rename it to end in .json, .yaml, .yml or .hcl if it holds definitions");
  }

  /** Scans the directories again, and logs each file once. */
  void log(Collection<WatchedPath> roots) {
    SortedMap<Path, Problem> found = in(roots);
    for (Path path : unlogged(found.keySet())) {
      Problem problem = Objects.requireNonNull(found.get(path));
      LOG.log(
          Level.INFO,
          "file not read file=%s reason=\"%s\"; %s"
              .formatted(path, problem.reason(), problem.remedy()));
    }
  }

  /**
   * The files that were not logged yet. Tools write to temporary names first, so a file that
   * appears later is logged only if the next scan finds it again.
   */
  SortedSet<Path> unlogged(Set<Path> found) {
    SortedSet<Path> unlogged = new TreeSet<>(found);
    if (scanned) {
      unlogged.retainAll(lastFound);
    }
    unlogged.removeAll(logged);
    logged.retainAll(found);
    logged.addAll(unlogged);
    lastFound = Set.copyOf(found);
    scanned = true;
    return unlogged;
  }
}
