package io.discovery.git.part;

import io.discovery.catalog.Part;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.kv.KvStore;
import java.util.Collection;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The Git sources of the key/value store, by name. No key has two owners. */
public record GitState(PSortedMap<String, GitSource> sources) implements Part.State {
  /** Most sources of a cluster: each write of a key is compared with all of them. */
  public static final int MAX_SOURCES = 64;

  /** Most keys of one source. A commit that changes all of them stops writes for about a second. */
  public static final int MAX_KEYS = 250_000;

  /** Most bytes in the keys and values of one source: a quarter of the largest state. */
  public static final long MAX_BYTES = 64L << 20;

  public static final GitState EMPTY = new GitState(TreePMap.empty());

  /** Approximate cost of a {@link GitKey} with its tree node, bytes. */
  private static final int KEY_BYTES = 96;

  /** The source of that name; {@link GitSource#NEW} if there is none. */
  public GitSource source(String name) {
    return sources.getOrDefault(name, GitSource.NEW);
  }

  GitState with(String name, GitSource source) {
    return new GitState(sources.plus(name, source));
  }

  /** Changes every source; the same object if each of them stays the same object. */
  @SuppressWarnings("ReferenceEquality")
  GitState map(UnaryOperator<GitSource> change) {
    GitState next = this;
    for (Map.Entry<String, GitSource> each : sources.entrySet()) {
      GitSource changed = change.apply(each.getValue());
      next = changed == each.getValue() ? next : next.with(each.getKey(), changed);
    }
    return next;
  }

  /** Updates the edited keys after a command has changed these topics. */
  public GitState compared(Collection<Topic> changed, KvStore store) {
    GitState next = this;
    for (Topic topic : changed) {
      if (topic instanceof Topic.Key key) {
        next = next.map(source -> source.compared(key.key(), store));
      }
    }
    return next;
  }

  /** These sources of a backup, restored at the index beside that store. */
  public GitState restored(long index, KvStore store) {
    return map(old -> {
      GitSource source =
          new GitSource(
              old.revision(), index, old.owned(), old.edited(), null, GitSource.Staged.NONE);
      for (String key : old.owned().byName().keySet()) {
        source = source.compared(key, store);
      }
      return source;
    });
  }

  /** Drops all staged changes. */
  public GitState withoutStaged() {
    return map(
        source -> source.staged().parts() == 0 ? source : source.with(GitSource.Staged.NONE));
  }

  /** Approximate memory beyond that of the store, bytes. */
  public long bytes() {
    if (sources.isEmpty()) {
      return 0;
    }
    long bytes = 0;
    for (GitSource each : sources.values()) {
      GitSource.Keys staged = each.staged().changes();
      bytes += KEY_BYTES * ((long) each.owned().byName().size() + staged.byName().size());
      bytes += staged.bytes();
    }
    return bytes;
  }

  /** The state in a snapshot. */
  public static GitState in(Snapshot snapshot) {
    return snapshot.parts().find(GitState.class, EMPTY);
  }
}
