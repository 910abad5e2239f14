package io.discovery.config.files;

import io.discovery.config.schema.ConfigSchema;
import io.discovery.document.FileFormat;
import io.discovery.document.Keys;
import io.discovery.document.Problem;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.files.DefinitionSet.PathState;
import io.discovery.os.FileTrust;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The last known state of every path, and the changes since then. Used by one thread. */
final class FileStates {
  /**
   * How long a directory may be missing while it is replaced, before its files count as removed.
   */
  static final Duration SETTLE_DIRECTORY = Duration.ofSeconds(1);

  /** For files without a visible command; a command that is hidden behind escapes is refused. */
  private static final DefinitionPermissions NO_VISIBLE_COMMAND =
      DefinitionPermissions.withoutCommands(
          "the name of this key is written with backslash escapes, so the agent refuses its"
              + " command",
          "write the name in plain letters, as in \"args\"");

  /** Differs from the attributes of every file. */
  private static final FileProbe.Stat NO_ATTRIBUTES =
      new FileProbe.Stat(0, 0, -1, FileTime.fromMillis(0), FileTime.fromMillis(0));

  /**
   * Folded keys under which a file may make the agent do something: commands, and followed keys.
   */
  private final List<String> keysOfTrust = new ArrayList<>(List.of("args", "script", "handler"));

  private final List<WatchedPath> roots;
  private final FileFormat format;
  private final Map<Path, Seen> seen = new HashMap<>();
  private final Map<WatchedPath, Long> missingSince = new HashMap<>();

  /** The last known state of a path: a file with this content, or something that is not a file. */
  private sealed interface Seen {
    record Content(FileProbe.Stat stat, long hash, boolean link, DefinitionPermissions trust)
        implements Seen {}

    record Unusable(Problem problem) implements Seen {}
  }

  /** How thoroughly files are compared. */
  enum Depth {
    /** By the attributes of {@code stat}. */
    STAT,
    /** By their contents. */
    CONTENT
  }

  FileStates(List<WatchedPath> roots, ConfigSchema schema, FileFormat format) {
    schema.followed().forEach(key -> keysOfTrust.add(Keys.fold(key.name())));
    this.roots = List.copyOf(roots);
    this.format = format;
  }

  /**
   * Adopts an earlier content of a file, before any path is examined. The first scan reports the
   * file even if it is unchanged.
   */
  PathState adopt(Path path, byte[] content, boolean trusted) {
    DefinitionPermissions trust = trusted ? DefinitionPermissions.FULL : NO_VISIBLE_COMMAND;
    seen.put(path, new Seen.Content(NO_ATTRIBUTES, hash(content), false, trust));
    return new PathState.Contents(content, format, trust, List.of());
  }

  /** Reads the given paths and returns those that have changed. */
  SortedMap<String, PathState> readFiles(Collection<Path> paths) {
    SortedMap<String, PathState> changes = new TreeMap<>();
    for (Path path : paths) {
      examine(path, Depth.CONTENT, changes);
    }
    return changes;
  }

  /**
   * Examines all paths and returns those that have changed.
   *
   * @param closely paths that are read in any case
   */
  SortedMap<String, PathState> scan(long now, Depth depth, Set<Path> closely) {
    SortedMap<String, PathState> changes = new TreeMap<>();
    Set<Path> there = new HashSet<>();
    // The files of a directory that cannot be listed at the moment are kept.
    List<WatchedPath> unlisted = new ArrayList<>();
    for (WatchedPath root : roots) {
      switch (root.list()) {
        case WatchedPath.Listing.Files listing -> {
          missingSince.remove(root);
          there.addAll(listing.files());
          if (!root.single()) {
            withoutContent(root.path(), listing.problem(), changes);
          }
        }
        case WatchedPath.Listing.Missing missing -> {
          if (isGone(now, root)) {
            withoutContent(root.path(), root.missing(), changes);
          } else {
            unlisted.add(root);
          }
        }
        case WatchedPath.Listing.Unlistable unlistable -> {
          missingSince.remove(root);
          unlisted.add(root);
          withoutContent(root.path(), unlistable.problem(), changes);
        }
      }
    }
    for (Path path : List.copyOf(seen.keySet())) {
      if (!there.contains(path)
          && !isDirectory(path)
          && unlisted.stream().noneMatch(root -> root.covers(path))) {
        withoutContent(path, null, changes);
      }
    }
    for (Path path : there) {
      examine(path, closely.contains(path) ? Depth.CONTENT : depth, changes);
    }
    return changes;
  }

  /** Whether a directory has been missing for so long that its files count as removed. */
  private boolean isGone(long now, WatchedPath root) {
    long since = missingSince.computeIfAbsent(root, first -> now);
    return now - since >= SETTLE_DIRECTORY.toNanos()
        || seen.keySet().stream().noneMatch(root::covers);
  }

  private boolean isDirectory(Path path) {
    return roots.stream().anyMatch(root -> !root.single() && root.path().equals(path));
  }

  private void examine(Path path, Depth depth, SortedMap<String, PathState> changes) {
    Seen last = seen.get(path);
    try {
      FileProbe.Stat stat = FileProbe.stat(path);
      boolean same = last instanceof Seen.Content content && content.stat().equals(stat);
      if (!same || depth == Depth.CONTENT) {
        read(path, stat, last, changes);
      }
    } catch (IOException e) {
      withoutContent(path, FileProbe.problemOf(path, e), changes);
    }
  }

  private void read(
      Path path, FileProbe.Stat stat, @Nullable Seen last, SortedMap<String, PathState> changes)
      throws IOException {
    byte[] bytes = FileProbe.read(path);
    DefinitionPermissions trust = NO_VISIBLE_COMMAND;
    if (mayNeedTrust(bytes)) {
      trust = trust(path);
      // Another user may have written what was read before the permissions were checked.
      bytes = FileProbe.read(path);
    }
    long hash = hash(bytes);
    seen.put(path, new Seen.Content(stat, hash, Files.isSymbolicLink(path), trust));
    boolean same =
        last instanceof Seen.Content content
            && !content.stat().equals(NO_ATTRIBUTES)
            && content.hash() == hash
            && content.trust().equals(trust);
    if (!same) {
      changes.put(path.toString(), new PathState.Contents(bytes, format, trust, List.of()));
    }
  }

  /**
   * Whether the content may contain a key for commands, policies, queries, Git sources, a mirror,
   * datacenters or notifications, in any spelling.
   */
  private boolean mayNeedTrust(byte[] bytes) {
    String folded = Keys.fold(new String(bytes, StandardCharsets.ISO_8859_1));
    return keysOfTrust.stream().anyMatch(folded::contains);
  }

  private static DefinitionPermissions trust(Path path) throws IOException {
    FileTrust.Violation others = FileTrust.of(path);
    return others == null
        ? DefinitionPermissions.FULL
        : DefinitionPermissions.withoutCommands(
            "commands are accepted only from files that no other user may write, but "
                + others.reason(),
            "run: " + others.remedy());
  }

  /** Records why a path cannot be read; without a problem, the path is forgotten. */
  private void withoutContent(
      Path path, @Nullable Problem problem, SortedMap<String, PathState> changes) {
    if (problem == null) {
      if (seen.remove(path) != null) {
        changes.put(path.toString(), new PathState.Gone());
      }
      return;
    }
    Seen now = new Seen.Unusable(problem);
    if (!now.equals(seen.put(path, now))) {
      changes.put(path.toString(), new PathState.Unreadable(problem));
    }
  }

  /** Whether a directory is missing, so that the next scan must follow soon. */
  boolean anyMissing() {
    return !missingSince.isEmpty();
  }

  /** The directories that do not exist. */
  Set<String> missingDirectories() {
    return missingSince.keySet().stream()
        .map(root -> root.path().toString())
        .collect(Collectors.toSet());
  }

  /** Whether files are reached through links, so that a change in another directory may matter. */
  boolean anyLink() {
    return seen.values().stream().anyMatch(it -> it instanceof Seen.Content file && file.link());
  }

  /** FNV-1a, 64 bits. It only detects changes: a user who may write the files need not forge it. */
  private static long hash(byte[] bytes) {
    long hash = 0xcbf29ce484222325L;
    for (byte b : bytes) {
      hash = (hash ^ (b & 0xff)) * 0x100000001b3L;
    }
    return hash;
  }
}
