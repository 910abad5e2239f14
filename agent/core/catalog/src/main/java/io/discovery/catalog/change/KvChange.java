package io.discovery.catalog.change;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.values.Versioned;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies the commands that store and delete keys. */
public final class KvChange {
  private KvChange() {}

  public static ApplyResult put(Snapshot at, Command.KvPut c) {
    Versioned<KvEntry> old = at.kv().find(c.key());
    if (Versioned.casFails(c.cas(), old == null ? 0 : old.modifyIndex())) {
      return ApplyResult.conflict(at);
    }
    String session = old == null ? "" : old.value().session();
    long lockIndex = old == null ? 0 : old.value().lockIndex();
    return replaced(at, old, new KvEntry(c.key(), c.value(), c.flags(), lockIndex, session));
  }

  public static ApplyResult delete(Snapshot at, Command.KvDelete c) {
    Versioned<KvEntry> old = at.kv().find(c.key());
    // Deleting an absent key succeeds even with an index to compare: the key is gone, as requested.
    if (old == null) {
      return ApplyResult.done(at);
    }
    if (Versioned.casFails(c.cas(), old.modifyIndex())) {
      return ApplyResult.conflict(at);
    }
    return deleted(at, List.of(c.key()));
  }

  public static ApplyResult deleteTree(Snapshot at, Command.KvDeleteTree c) {
    return deleted(at, at.kv().below(c.prefix()).stream().map(each -> each.value().key()).toList());
  }

  /** Stores the entry, unless an equal one is stored already. */
  public static ApplyResult stored(Snapshot at, KvEntry entry) {
    return replaced(at, at.kv().find(entry.key()), entry);
  }

  private static ApplyResult replaced(
      Snapshot at, @Nullable Versioned<KvEntry> old, KvEntry entry) {
    if (old != null && old.value().equals(entry)) {
      return ApplyResult.done(at);
    }
    long created = old == null ? at.index() : old.createIndex();
    KvStore kv = at.kv().plus(new Versioned<>(entry, created, at.index()));
    return ApplyResult.done(at.with(kv), new Topic.Key(entry.key()));
  }

  private static ApplyResult deleted(Snapshot at, List<String> keys) {
    if (keys.isEmpty()) {
      return ApplyResult.done(at);
    }
    Set<Topic> changed = new HashSet<>();
    keys.forEach(key -> changed.add(new Topic.Key(key)));
    KvStore kv = at.kv().minus(keys, at.index());
    return new ApplyResult(at.with(kv), Command.Result.DONE, changed);
  }
}
