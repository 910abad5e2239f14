package io.discovery.timeline.core.derive;

import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.Command;
import io.discovery.catalog.MapDiff;
import io.discovery.catalog.Topic;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.values.Versioned;
import io.discovery.git.part.GitCommands;
import io.discovery.git.part.GitRevision;
import io.discovery.git.part.GitState;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The events of keys. They have no value, no flags and no session id. Nor do they have the message
 * of a commit, which often quotes a value.
 */
final class KeyEvents {
  /** Most keys that the events of one entry name. A commit may change 250,000. */
  static final int MAX_KEYS = 1000;

  private final EntryEvents events;
  private final AppliedEntry entry;
  private final Map<EventKind, Integer> unnamed = new TreeMap<>();
  private int named;

  private KeyEvents(EntryEvents events) {
    this.events = events;
    entry = events.entry;
  }

  static void add(EntryEvents events) {
    new KeyEvents(events).compareAll();
  }

  private void compareAll() {
    KvStore before = entry.before().kv();
    KvStore after = entry.after().kv();
    List<String> keys = new ArrayList<>(1);
    boolean all = false;
    for (Topic topic : entry.changed()) {
      if (topic instanceof Topic.Key key) {
        keys.add(key.key());
      }
      all |= topic instanceof Topic.Everything;
    }
    if (all) {
      MapDiff.between(before.entries(), after.entries(), this::compare);
    } else if (entry.command() instanceof Command.KvPut && keys.size() == 1) {
      // The most frequent entry keeps the key's lock, so the states need not be searched.
      events.add(event(EventKind.KEY_WRITTEN).subject(keys.getFirst()));
    } else {
      // The order of the topics differs between servers.
      Collections.sort(keys);
      for (String key : keys) {
        compare(key, before.find(key), after.find(key));
      }
    }
    if (named > MAX_KEYS) {
      unnamed.forEach((kind, count) -> events.add(event(kind).repeated(count, entry.wallMillis())));
    }
  }

  private void compare(
      String key, @Nullable Versioned<KvEntry> before, @Nullable Versioned<KvEntry> after) {
    EventKind kind =
        kind(before == null ? null : before.value(), after == null ? null : after.value());
    if (kind == null) {
      return;
    }
    if (++named > MAX_KEYS) {
      unnamed.merge(kind, 1, Integer::sum);
      return;
    }
    String holder = before == null ? "" : before.value().session();
    boolean lost = !holder.isEmpty() && entry.after().sessions().get(holder).isEmpty();
    Event.Builder event = event(kind).subject(key);
    events.add(lost ? event.text("its session has ended") : event);
  }

  private static @Nullable EventKind kind(@Nullable KvEntry before, @Nullable KvEntry after) {
    if (Objects.equals(before, after)) {
      return null;
    }
    if (after == null) {
      return EventKind.KEY_DELETED;
    }
    if (after.session().equals(before == null ? "" : before.session())) {
      return EventKind.KEY_WRITTEN;
    }
    return after.session().isEmpty() ? EventKind.KEY_UNLOCKED : EventKind.KEY_LOCKED;
  }

  private Event.Builder event(EventKind kind) {
    Event.Builder event = Event.of(kind);
    if (entry.command() instanceof GitCommands git) {
      GitRevision revision = GitState.in(entry.after()).source(git.source()).revision();
      event.version(revision.commit());
      return git instanceof GitCommands.Publish
          ? event.actor(revision.author()).text("from Git")
          : event.text("reverted to the value in Git");
    }
    return events.byClient(
        entry.command() instanceof Command.RestoreEnd ? event.text("from a snapshot") : event);
  }
}
