package io.discovery.localstate;

import io.discovery.catalog.refusal.RefusalCode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The one state that each item has in {@link AntiEntropy}. */
final class SyncStates {
  /** Every state but {@code CLEAN} leads back to a comparison, so no change is lost in it. */
  enum State {
    /** The last comparison found nothing to write. */
    CLEAN,
    /** It may differ, and waits for a comparison. */
    DIRTY,
    /** The same, and it needs a command of its own, because its last command was refused. */
    DIRTY_ALONE,
    /** Its command has no outcome yet, or the view of the catalog lacks the effect. */
    IN_FLIGHT,
    /** Paused, because another writer keeps changing it. */
    CONFLICT,
    /** Paused, because the catalog has refused it. */
    REFUSED,
    /** Paused, because a policy reserves its name. Its checks are still written. */
    RESERVED
  }

  /**
   * @param pause why the item is paused; null in the other states
   */
  private record Entry(State state, @Nullable String pause) {}

  private static final Entry CLEAN = new Entry(State.CLEAN, null);

  /** Without the clean items. */
  private final Map<SyncItem, Entry> entries = new HashMap<>();

  /** An index of the dirty items, the oldest first. */
  private final Set<SyncItem> dirty = new LinkedHashSet<>();

  /** The last answer to an item that is being repeated, if that was a refusal. */
  private final Map<SyncItem, CommandOutcome.Refused> refusals = new LinkedHashMap<>();

  State of(SyncItem item) {
    return entries.getOrDefault(item, CLEAN).state();
  }

  void set(SyncItem item, State state) {
    set(item, state, null);
  }

  private void set(SyncItem item, State state, @Nullable String pause) {
    if (state == State.CLEAN) {
      entries.remove(item);
      refusals.remove(item);
    } else {
      entries.put(item, new Entry(state, pause));
    }
    if (state == State.DIRTY || state == State.DIRTY_ALONE) {
      dirty.add(item);
    } else {
      dirty.remove(item);
    }
  }

  /** Handles a change of the item, here or in the catalog. */
  void changed(SyncItem item) {
    if (of(item) == State.CLEAN) {
      set(item, State.DIRTY);
    }
  }

  void refused(SyncItem item, CommandOutcome.Refused refusal) {
    State state = refusal.code() == RefusalCode.NAME_RESERVED ? State.RESERVED : State.REFUSED;
    set(item, state, "the catalog refused it: " + refusal.why());
    answered(item, refusal);
  }

  /** Records the answer to the item's command: a refusal, or null for a success. */
  void answered(SyncItem item, CommandOutcome.@Nullable Refused refusal) {
    if (refusal == null) {
      refusals.remove(item);
    } else {
      refusals.put(item, refusal);
    }
  }

  CommandOutcome.@Nullable Refused refusal(SyncItem item) {
    return refusals.get(item);
  }

  /** The reason of the oldest refusal; empty if there is none. */
  String anyRefusal() {
    return refusals.isEmpty() ? "" : refusals.values().iterator().next().why();
  }

  void conflict(SyncItem item) {
    set(item, State.CONFLICT, "another writer keeps removing or changing it");
  }

  /** Ends the pause of the item, if it has one. */
  void resume(SyncItem item) {
    if (isPaused(item)) {
      set(item, State.DIRTY);
    }
  }

  /** Why the item is paused, or null. */
  @Nullable String pause(SyncItem item) {
    return entries.getOrDefault(item, CLEAN).pause();
  }

  boolean isPaused(SyncItem item) {
    return pause(item) != null;
  }

  boolean isRefused(SyncItem item) {
    return of(item) == State.REFUSED || of(item) == State.RESERVED;
  }

  /** Whether no command for the item may be sent now. */
  boolean isBusy(SyncItem item) {
    return of(item) == State.IN_FLIGHT || isPaused(item);
  }

  boolean anyDirty() {
    return !dirty.isEmpty();
  }

  List<SyncItem> dirty() {
    return List.copyOf(dirty);
  }

  /** Whether every item is equal in the catalog, or cannot be written for now. */
  boolean areSettled() {
    return entries.keySet().stream().allMatch(item -> isPaused(item) || refusals.containsKey(item));
  }
}
