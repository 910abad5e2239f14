package io.discovery.watches;

import io.discovery.config.schema.FileFollower;
import io.discovery.document.Problem;
import io.discovery.document.Value;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.files.DefinitionSet.InEffect;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Determines which watches of all files are in effect. Each watch is checked separately. If one is
 * refused, the previous watch at the same place of the file stays in effect, and all others take
 * effect. If a Puppet run removes a watch, it stays in effect until the end of the run, because it
 * may return under another file name.
 */
final class WatchFiles implements FileFollower<Set<Watch>> {
  /**
   * Longest time for which removed watches stay in effect during a Puppet run, ns; as for
   * definitions.
   */
  private static final long MAX_KEPT = 300_000_000_000L;

  private final SortedMap<String, OfFile> byPath = new TreeMap<>();

  /** Watches of removed files that stay in effect, and until when. */
  private final Map<Watch, Long> kept = new HashMap<>();

  private boolean puppetRuns;

  /**
   * The watches of one file.
   *
   * @param inEffect by their place, such as {@code watches[0]}
   */
  private record OfFile(SortedMap<String, Watch> inEffect, InEffect kind) {
    static final OfFile NOTHING = new OfFile(new TreeMap<>(), InEffect.NONE);
  }

  @Override
  public void removed(long now, String path) {
    OfFile removed = byPath.remove(path);
    if (removed != null && puppetRuns) {
      removed.inEffect().values().forEach(each -> kept.put(each, now + MAX_KEPT));
    }
  }

  @Override
  public void unreadable(String path) {
    byPath.computeIfPresent(path, (_, before) -> new OfFile(before.inEffect(), InEffect.LAST_GOOD));
  }

  @Override
  public List<Problem> read(String path, Value.Obj top, DefinitionPermissions trust) {
    if (!top.has(WatchKeys.KEY)) {
      byPath.remove(path);
      return List.of();
    }
    List<WatchKeys.Entry> entries = WatchKeys.readAll(path, top, trust);
    byPath.put(path, merge(byPath.getOrDefault(path, OfFile.NOTHING), entries));
    return entries.stream().flatMap(each -> each.problems().stream()).toList();
  }

  private static OfFile merge(OfFile before, List<WatchKeys.Entry> entries) {
    SortedMap<String, Watch> inEffect = new TreeMap<>();
    InEffect kind = InEffect.NONE;
    for (WatchKeys.Entry entry : entries) {
      if (entry.watch().isPresent()) {
        inEffect.put(entry.place(), entry.watch().get());
        kind = kind == InEffect.NONE ? InEffect.REST : kind;
        continue;
      }
      // If the list is refused as a whole, the watches at all places stay in effect.
      for (Map.Entry<String, Watch> last : before.inEffect().entrySet()) {
        if (last.getKey().equals(entry.place()) || entry.place().equals(WatchKeys.KEY)) {
          inEffect.put(last.getKey(), last.getValue());
          kind = InEffect.LAST_GOOD;
        }
      }
    }
    return new OfFile(inEffect, kind);
  }

  @Override
  public void puppetRun(long now, boolean live) {
    puppetRuns = live;
    kept.values().removeIf(until -> !live || now - until >= 0);
  }

  @Override
  public boolean keepsForRun() {
    return !kept.isEmpty();
  }

  @Override
  public Set<Watch> inEffect() {
    Set<Watch> all = new LinkedHashSet<>();
    byPath.values().forEach(each -> all.addAll(each.inEffect().values()));
    all.addAll(kept.keySet());
    return all;
  }

  @Override
  public Optional<InEffect> kept(String path) {
    return Optional.of(byPath.getOrDefault(path, OfFile.NOTHING).kind());
  }

  @Override
  public String subject() {
    return "watch";
  }
}
