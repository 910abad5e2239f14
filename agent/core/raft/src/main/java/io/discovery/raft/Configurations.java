package io.discovery.raft;

import io.discovery.invariant.Invariant;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.Member;
import io.discovery.raft.persistent.RestoredState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;

/**
 * The configurations in a log. The newest is in effect, committed or not (dissertation §4.1). When
 * it is truncated from the log, the one before it is in effect again.
 *
 * <p>A leader appends a configuration only once the one before it is committed. So every
 * configuration in a log but the newest is known to be committed, after a restart as well.
 */
final class Configurations {
  /**
   * Index of the configuration with which the cluster was formed. A log that a version before 0.5.0
   * began has the start of a term there.
   */
  static final long FIRST_INDEX = 1;

  /**
   * A configuration in the log.
   *
   * @param removed members of the configuration before it that it lacks
   * @param leaving members that may still lead: the removed ones or, if this configuration only
   *     confirms the one before it, the ones that the latter removed
   */
  private record Logged(
      long index,
      Configuration configuration,
      List<UUID> voters,
      List<Member> removed,
      List<Member> leaving) {
    static Logged first(long index, Configuration configuration) {
      return new Logged(index, configuration, configuration.voters(), List.of(), List.of());
    }

    Logged next(long index, Configuration next) {
      List<Member> removed = configuration.membersMissingIn(next);
      List<Member> leaving = next.equals(configuration) ? this.leaving : removed;
      return new Logged(index, next, next.voters(), removed, leaving);
    }
  }

  /** Oldest first; the first one is never truncated. */
  private final Deque<Logged> logged = new ArrayDeque<>();

  /** Where the log began: at a snapshot, or at 0. */
  private long base;

  Configurations(Configuration initial, RestoredState restored) {
    boolean noSnapshot = restored.snapshotIndex() == 0;
    reset(restored.snapshotIndex(), noSnapshot ? initial : restored.configuration());
    append(restored.entries());
  }

  /** The configuration in effect. */
  Configuration current() {
    return logged.getLast().configuration();
  }

  /** Ids of its voters. */
  List<UUID> voters() {
    return logged.getLast().voters();
  }

  /** Index of its entry. */
  long index() {
    return logged.getLast().index();
  }

  /** Index of the configuration before it, which is committed; 0 if that is unknown. */
  long indexBefore() {
    Iterator<Logged> newestFirst = logged.descendingIterator();
    newestFirst.next();
    return newestFirst.hasNext() ? newestFirst.next().index() : 0;
  }

  /** Ids of the voters of the configuration before it; empty if that is unknown. */
  List<UUID> votersBefore() {
    Iterator<Logged> newestFirst = logged.descendingIterator();
    newestFirst.next();
    return newestFirst.hasNext() ? newestFirst.next().voters() : List.of();
  }

  /**
   * Whether the newest configuration removes a member and no configuration after it shows that the
   * removal is committed. A snapshot does not record what its configuration removed, so it may have
   * removed a member. A cluster of one member needs no other server's consent.
   */
  boolean isRemovalUnconfirmed() {
    Logged newest = logged.getLast();
    boolean fromSnapshot = newest.index() > 0 && newest.index() == base;
    return (fromSnapshot || !newest.removed().isEmpty()) && current().members().size() > 1;
  }

  /**
   * Members whose consent an election may need: those of the configuration in effect and, while
   * that may be uncommitted, those that it removes.
   */
  List<Member> electorate(long commitIndex) {
    return withNewest(logged.getLast().removed(), commitIndex);
  }

  /**
   * Members to stay connected to: those of the configuration in effect and, while that may be
   * uncommitted, those that are leaving. A leader that removes itself is among them until its
   * removal is confirmed.
   */
  List<Member> reachable(long commitIndex) {
    return withNewest(logged.getLast().leaving(), commitIndex);
  }

  private List<Member> withNewest(List<Member> others, long commitIndex) {
    List<Member> members = current().members();
    if (index() <= commitIndex || others.isEmpty()) {
      return members;
    }
    List<Member> both = new ArrayList<>(members);
    both.addAll(others);
    return List.copyOf(both);
  }

  /**
   * The configuration in effect at this index, which is not before the last {@link #applied} one.
   */
  Configuration at(long index) {
    Logged found = logged.getFirst();
    for (Logged each : logged) {
      if (each.index() <= index) {
        found = each;
      }
    }
    return found.configuration();
  }

  /** Adds the configurations among the entries. Returns whether there is one. */
  boolean append(List<Entry> entries) {
    boolean changed = false;
    for (Entry entry : entries) {
      if (entry.kind() == Entry.Kind.CONFIGURATION) {
        Configuration next = Configuration.decode(entry.payload());
        logged.add(logged.getLast().next(entry.index(), next));
        changed = true;
      }
    }
    return changed;
  }

  /**
   * The log was truncated after this index. Returns whether another configuration is in effect now.
   */
  boolean truncateAfter(long index) {
    boolean changed = false;
    while (logged.getLast().index() > index) {
      logged.removeLast();
      Invariant.check(!logged.isEmpty(), "committed configurations are not truncated");
      changed = true;
    }
    return changed;
  }

  /** Drops the configurations before the one in effect at this index. */
  void applied(long index) {
    while (logged.size() > 1 && second().index() <= index) {
      logged.removeFirst();
    }
  }

  private Logged second() {
    var each = logged.iterator();
    each.next();
    return each.next();
  }

  /** A snapshot with this configuration replaces the log. */
  void reset(long index, Configuration configuration) {
    logged.clear();
    logged.add(Logged.first(index, configuration));
    base = index;
  }
}
