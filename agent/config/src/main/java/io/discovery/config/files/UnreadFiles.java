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
            put(
                root.path(),
                "contains more ignored files; only the first " + MAX_FILES + " are reported",
                "move the ignored files to another directory",
                found);
            return found;
          }
          // A definition is read, or refused with a reason.
          if (!root.isDefinition(entry)
              && roots.stream().noneMatch(each -> each.path().equals(entry))) {
            evaluate(entry, found);
          }
        }
      } catch (IOException | DirectoryIteratorException e) {
        // The problem of a directory that cannot be listed is reported separately.
      }
    }
    return found;
  }

  private static void evaluate(Path path, SortedMap<Path, Problem> found) {
    String name = String.valueOf(path.getFileName());
    boolean hidden = name.startsWith(".");
    if (Files.isDirectory(path)) {
      // .git and the targets of the links in a mounted ConfigMap are not meant to be read.
      if (!hidden) {
        put(
            path,
            "is a directory, and subdirectories are not read",
            "pass it with another -config-dir",
            found);
      }
    } else if (hidden) {
      put(
          path,
          "is hidden, so no definitions are read from it",
          "rename the file if it contains definitions",
          found);
    } else if (name.endsWith("~")) {
      put(
          path,
          "has the name of a backup file, so it is not read",
          "remove it, or rename it",
          found);
    } else {
      put(
          path,
          "is not read because of its extension",
          "rename it to end in .json, .yaml, .yml or .hcl if it holds definitions",
          found);
    }
  }

  private static void put(Path path, String reason, String remedy, SortedMap<Path, Problem> found) {
    found.put(path, FileProbe.problem(path, reason, remedy));
  }

  /** Scans the directories again, and logs each file once. */
  void log(Collection<WatchedPath> roots) {
    SortedMap<Path, Problem> found = in(roots);
    for (Path path : unlogged(found.keySet())) {
      Problem problem = found.get(path);
      if (problem != null) {
        LOG.log(
            Level.INFO,
            "file not read file="
                + path
                + " reason=\""
                + problem.reason()
                + "\"; "
                + problem.remedy());
      }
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
