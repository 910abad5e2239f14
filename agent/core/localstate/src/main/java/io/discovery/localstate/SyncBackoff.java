package io.discovery.localstate;

import io.discovery.catalog.refusal.RefusalCode;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Items that are not written to the catalog for some time, and the reasons. */
final class SyncBackoff {
  /**
   * * The pause of an item.
   *
   * @param refusal why the catalog refused the item; null if another writer keeps changing it
   */
  private record Pause(String why, @Nullable RefusalCode refusal) {}

  private final Map<SyncItem, Pause> paused = new HashMap<>();

  /** Pauses an item that the catalog refused. */
  void refused(SyncItem subject, CommandOutcome.Refused no) {
    paused.put(subject, new Pause("the catalog refused it: " + no.why(), no.code()));
  }

  /** Pauses an item that another writer keeps changing. */
  void conflict(SyncItem subject) {
    paused.put(subject, new Pause("another writer keeps removing or changing it", null));
  }

  /** Ends the pause of an item. */
  void end(SyncItem subject) {
    paused.remove(subject);
  }

  /**
   * Ends the pause of a check that was refused, because the reason may have been its missing
   * service. Returns whether it did.
   */
  boolean endIfRefused(SyncItem check) {
    Pause pause = paused.get(check);
    return pause != null && pause.refusal() != null && paused.remove(check, pause);
  }

  boolean has(SyncItem subject) {
    return paused.containsKey(subject);
  }

  /** The code with which the catalog refused the item, or null. */
  @Nullable RefusalCode refusal(SyncItem subject) {
    Pause pause = paused.get(subject);
    return pause == null ? null : pause.refusal();
  }

  /** Why the item is paused, or null. */
  @Nullable String why(SyncItem subject) {
    Pause pause = paused.get(subject);
    return pause == null ? null : pause.why();
  }
}
