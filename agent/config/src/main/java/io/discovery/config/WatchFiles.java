package io.discovery.config;

import io.discovery.document.DocumentException;
import io.discovery.document.Documents;
import io.discovery.document.Problem;
import io.discovery.localstate.definition.DefinitionSet.InEffect;
import io.discovery.localstate.definition.DefinitionSet.PathState;
import io.discovery.watches.Watch;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Determines which watches of all files are in effect. Each watch is checked separately. If one is
 * refused, the previous watch at the same place of the file stays in effect, and all others take
 * effect. If a Puppet run removes a watch, it stays in effect until the end of the run, because it
 * may return under another file name.
 *
 * <p>Deterministic; used by one thread.
 */
public final class WatchFiles {
  /**
   * Longest time for which removed watches stay in effect during a Puppet run, ns; as for
   * definitions.
   */
  private static final long MAX_KEPT = 300_000_000_000L;

  /** The key of watches, as {@link #mayDeclare} searches for it. */
  private static final String KEY = "watches";

  private final SortedMap<String, OfFile> byPath = new TreeMap<>();

  /** Watches of removed files that stay in effect, and until when. */
  private final Map<Watch, Long> kept = new HashMap<>();

  private boolean puppetRuns;

  /**
   * The watches of one file.
   *
   * @param inEffect by their place, such as {@code watches[0]}
   * @param problems why other watches are refused
   */
  private record OfFile(SortedMap<String, Watch> inEffect, InEffect kind, List<Problem> problems) {
    static final OfFile NOTHING = new OfFile(new TreeMap<>(), InEffect.NONE, List.of());
  }

  /**
   * Reads the watches of changed files.
   *
   * @param now monotonic, nanoseconds
   * @return the changes, with the problems of the watches in them
   */
  public SortedMap<String, PathState> observe(long now, SortedMap<String, PathState> changes) {
    SortedMap<String, PathState> evaluated = new TreeMap<>();
    changes.forEach(
        (path, pathState) ->
            evaluated.put(
                path,
                switch (pathState) {
                  case PathState.Contents contents -> read(path, contents);
                  case PathState.Unreadable unreadable -> {
                    keep(path);
                    yield unreadable;
                  }
                  case PathState.Gone gone -> {
                    remove(now, path);
                    yield gone;
                  }
                }));
    return evaluated;
  }

  private void remove(long now, String path) {
    OfFile removed = byPath.remove(path);
    if (removed != null && puppetRuns) {
      removed.inEffect().values().forEach(each -> kept.put(each, now + MAX_KEPT));
    }
  }

  /** Keeps the watches of a file whose current content is unknown. */
  private void keep(String path) {
    byPath.computeIfPresent(
        path, (_, before) -> new OfFile(before.inEffect(), InEffect.LAST_GOOD, List.of()));
  }

  private PathState read(String path, PathState.Contents contents) {
    OfFile before = byPath.getOrDefault(path, OfFile.NOTHING);
    if (before.equals(OfFile.NOTHING) && !mayDeclare(contents.bytes())) {
      return contents;
    }
    List<WatchReader.Entry> entries;
    try {
      entries =
          WatchReader.readAll(path, Documents.readObject(path, contents.bytes()), contents.trust());
    } catch (DocumentException e) {
      // The reader of the definitions in the same file reports the problem.
      keep(path);
      return contents;
    }
    OfFile now = merge(before, entries);
    if (now.equals(OfFile.NOTHING)) {
      byPath.remove(path);
    } else {
      byPath.put(path, now);
    }
    return contents.otherProblems(now.problems());
  }

  private static OfFile merge(OfFile before, List<WatchReader.Entry> entries) {
    SortedMap<String, Watch> inEffect = new TreeMap<>();
    InEffect kind = InEffect.NONE;
    for (WatchReader.Entry entry : entries) {
      if (entry.watch().isPresent()) {
        inEffect.put(entry.place(), entry.watch().get());
        kind = kind == InEffect.NONE ? InEffect.REST : kind;
        continue;
      }
      // If the list is refused as a whole, the watches at all places stay in effect.
      for (Map.Entry<String, Watch> last : before.inEffect().entrySet()) {
        if (last.getKey().equals(entry.place()) || entry.place().equals(KEY)) {
          inEffect.put(last.getKey(), last.getValue());
          kind = InEffect.LAST_GOOD;
        }
      }
    }
    List<Problem> problems = entries.stream().flatMap(each -> each.problems().stream()).toList();
    return new OfFile(inEffect, kind, problems);
  }

  /**
   * Whether the content may contain the key of watches, in any spelling: most files do not need to
   * be parsed a second time.
   */
  private static boolean mayDeclare(byte[] bytes) {
    int matched = 0;
    for (byte each : bytes) {
      if (each == '\\') {
        return true;
      }
      if (each == '_') {
        continue;
      }
      int letter = each | 0x20;
      matched = letter == KEY.charAt(matched) ? matched + 1 : letter == KEY.charAt(0) ? 1 : 0;
      if (matched == KEY.length()) {
        return true;
      }
    }
    return false;
  }

  /** Sets whether a Puppet run is in progress; called before the changes of the run are read. */
  public void puppetRun(long now, boolean live) {
    puppetRuns = live;
    kept.values().removeIf(until -> !live || now - until >= 0);
  }

  /**
   * Whether watches stay in effect only until the end of a Puppet run, which must then be reported.
   */
  public boolean keepsForRun() {
    return !kept.isEmpty();
  }

  /** All watches in effect. */
  public Set<Watch> inEffect() {
    Set<Watch> all = new LinkedHashSet<>();
    byPath.values().forEach(each -> all.addAll(each.inEffect().values()));
    all.addAll(kept.keySet());
    return all;
  }

  /** Which watches of a file are in effect, if something in the file is refused. */
  public InEffect inEffect(String path) {
    return byPath.getOrDefault(path, OfFile.NOTHING).kind();
  }

  /** Whether the problem is one of a watch, not of a definition in the same file. */
  public boolean isOfWatch(Problem problem) {
    return byPath.getOrDefault(problem.source(), OfFile.NOTHING).problems().contains(problem);
  }
}
