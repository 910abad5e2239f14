package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.localstate.definition.AnnouncePolicy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines when a catalog entry of this node that the agent does not declare is deregistered.
 *
 * <p>An entry of the agent itself is deregistered at once: the agent declared it before, or a
 * command with an unknown outcome may still create it. An entry that another client wrote, through
 * the catalog API or another agent, stays until the next {@link FullComparison}, as in Consul,
 * because scripts and sessions use it until then. A full comparison deregisters all entries that
 * were written before it. The same applies to entries that existed when the agent started, and to
 * those that were created together with the node, as in a restore.
 */
final class UndeclaredEntries {
  /** How long a command with an unknown outcome may still be applied: 5 min in ns. */
  static final long MAX_INDETERMINATE = 300_000_000_000L;

  private final CatalogState catalog;

  /**
   * Items that the agent declares, or has declared and that may still be in the catalog, with their
   * last source.
   */
  private final Map<SyncItem, String> own = new HashMap<>();

  /** Until when a command with an unknown outcome may still create an item. */
  private final Map<SyncItem, Long> indeterminateUntil = new HashMap<>();

  /** Entries of other clients that the next comparison removes. */
  private final Set<SyncItem> left = new HashSet<>();

  /**
   * Log index up to which all entries are compared; unlimited until the first command of this
   * process has an outcome.
   */
  private long comparedUpTo = Long.MAX_VALUE;

  UndeclaredEntries(CatalogState catalog) {
    this.catalog = catalog;
  }

  /**
   * Whether a command of this process has an outcome. Only then is it known which entries existed
   * when the process started, because the first view of the catalog may be out of date.
   */
  boolean begun() {
    return comparedUpTo < Long.MAX_VALUE;
  }

  /** Handles the outcome of a command of this process, at the given log index. */
  void answered(long index) {
    if (!begun()) {
      comparedUpTo = index;
    }
  }

  /** Records that all entries up to the given log index are compared. */
  void compared(long index) {
    comparedUpTo = Math.max(comparedUpTo, index);
  }

  /** Records that the agent declares the item or is about to register it. */
  void declared(SyncItem subject, String source) {
    own.put(subject, source);
    left.remove(subject);
  }

  /** Handles an item that is neither declared nor in the catalog. */
  void gone(SyncItem subject) {
    left.remove(subject);
    if (!indeterminateUntil.containsKey(subject)) {
      own.remove(subject);
    }
  }

  /** Handles a command with an unknown outcome for these items. */
  void unknown(Set<SyncItem> subjects, long now) {
    subjects.forEach(each -> indeterminateUntil.put(each, now + MAX_INDETERMINATE));
  }

  /** Removes and returns the items that no earlier command can create any more. */
  Set<SyncItem> expireIndeterminate(long now) {
    Set<SyncItem> ended = new HashSet<>(indeterminateUntil.keySet());
    ended.removeIf(subject -> indeterminateUntil.getOrDefault(subject, now) > now);
    indeterminateUntil.keySet().removeAll(ended);
    return ended;
  }

  /** Whether an undeclared item must be deregistered now. */
  boolean isDue(SyncItem subject) {
    boolean reserved =
        subject instanceof SyncItem.OfCheck check && AnnouncePolicy.isCheckId(check.id());
    return reserved || own.containsKey(subject) || writtenAt(subject) <= comparedUpTo;
  }

  /**
   * Log index at which another client may have written the item. For a check of one of the agent's
   * services only the creation counts: the check contains the name and tags of the service, so the
   * agent itself modifies it when it changes those.
   */
  private long writtenAt(SyncItem subject) {
    Check check = subject instanceof SyncItem.OfCheck c ? catalog.check(c.id()) : null;
    return check != null && own.containsKey(new SyncItem.OfService(check.serviceId()))
        ? catalog.checkCreatedAt(check.id())
        : catalog.writtenAt(subject);
  }

  /** Keeps an entry of another client until the next comparison. Returns whether this is new. */
  boolean leave(SyncItem subject) {
    return left.add(subject);
  }

  /**
   * The source that last declared the item: a file, the API or the agent; null if the agent never
   * declared it.
   */
  @Nullable String source(SyncItem subject) {
    return own.get(subject);
  }
}
