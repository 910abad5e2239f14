package io.discovery.simulator;

import io.discovery.raft.Input;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Persist;
import io.discovery.raft.persistent.RestoredState;
import io.discovery.world.Violation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Objects;
import java.util.UUID;

/**
 * A model of one server's log: what its core has requested, and what its disk has confirmed as
 * durable. Durable entries must be present after every start, and committed entries must never be
 * removed.
 */
final class DurableLogModel {
  private static final long NOTHING = Long.MAX_VALUE;

  /** Receives the configurations that leaders append. */
  @FunctionalInterface
  interface Watcher {
    /**
     * A leader appends a configuration.
     *
     * @param log the leader's log before that entry
     * @param before the index of the configuration that it replaces
     */
    void changes(Entry entry, Configuration now, LogTerms log, long before, Configuration then);
  }

  /** A configuration in the log. */
  private record IndexedConfiguration(long index, Configuration configuration) {}

  private final LogMatchingChecker logMatching;
  private final CommittedHistory history;
  private final Watcher watcher;

  /** The log as the core has requested it. */
  final LogTerms requested;

  /** The log that is at least on disk. */
  final LogTerms durable;

  private final Deque<IndexedConfiguration> configurations = new ArrayDeque<>();
  private final Deque<Persist> inFlight = new ArrayDeque<>();
  private HardState durableState = HardState.INITIAL;
  private HardState requestedState = HardState.INITIAL;

  /** The last index of a leader's snapshot whose last chunk is being stored. */
  private long installing = NOTHING;

  private boolean mayHaveLostTail;

  DurableLogModel(LogMatchingChecker logMatching, CommittedHistory history, Watcher watcher) {
    this.logMatching = logMatching;
    this.history = history;
    this.watcher = watcher;
    requested = new LogTerms(history::term);
    durable = new LogTerms(history::term);
  }

  /**
   * Whether this server may be needed for an election after a restart: it is in the newest
   * configuration of the log, or in the one before, because the newest one may be uncommitted.
   */
  boolean mayNeed(UUID id) {
    Iterator<IndexedConfiguration> newestFirst = configurations.descendingIterator();
    for (int i = 0; i < 2 && newestFirst.hasNext(); i++) {
      if (newestFirst.next().configuration().find(id) != null) {
        return true;
      }
    }
    return false;
  }

  /** The term and vote that are at least on disk. */
  HardState durableState() {
    return durableState;
  }

  /** The machine has a new server id and no data. */
  void wiped() {
    durableState = HardState.INITIAL;
    requestedState = HardState.INITIAL;
    inFlight.clear();
    installing = NOTHING;
    mayHaveLostTail = false;
    requested.restart(0, 0);
    durable.restart(0, 0);
  }

  /** The disk has lost synced data. The next start must detect that the tail is missing. */
  void mayHaveLostTail() {
    mayHaveLostTail = true;
  }

  /**
   * A process has read this at its start.
   *
   * @param initial the configuration if neither log nor snapshot contains one
   */
  void started(RestoredState found, Configuration initial) {
    checkHardState(found.hardState());
    long last = found.snapshotIndex() + found.entries().size();
    long floor = Math.min(floor(), installing);
    boolean lostTail = mayHaveLostTail && found.hardState().tailCut();
    Violation.unless(
        last >= floor || lostTail,
        () -> "the log ends with %d, but %d was durable".formatted(last, floor));
    // A leader's snapshot replaces durable entries that are not committed.
    boolean replaced = found.snapshotIndex() == installing;
    long mustHave = replaced ? 0 : Math.min(floor, last);
    long mustBe = durable.term(mustHave);
    requested.restart(found.snapshotIndex(), found.snapshotTerm());
    boolean withoutSnapshot = found.snapshotIndex() == 0;
    configurations.clear();
    configurations.add(
        new IndexedConfiguration(
            found.snapshotIndex(), withoutSnapshot ? initial : found.configuration()));
    found.entries().forEach(this::add);
    Violation.unless(
        requested.term(mustHave) == mustBe,
        () ->
            "entry %d was durable with term %d, now it is of term %d"
                .formatted(mustHave, mustBe, requested.term(mustHave)));
    durable.copy(requested);
    inFlight.clear();
    installing = NOTHING;
    mayHaveLostTail = false;
  }

  /** The last durable entry that no pending write replaces. */
  private long floor() {
    long floor = durable.last();
    for (Persist each : inFlight) {
      if (!each.entries().isEmpty()) {
        floor = Math.min(floor, each.entries().getFirst().index() - 1);
      }
    }
    return floor;
  }

  private void checkHardState(HardState found) {
    Violation.unless(
        found.term() > durableState.term() || isSameTermAndVote(durableState, found),
        () -> "%s was durable, but the start found %s".formatted(durableState, found));
    durableState = found;
    requestedState = found;
  }

  private static boolean isSameTermAndVote(HardState before, HardState now) {
    return now.term() == before.term()
        && (before.votedFor() == null || Objects.equals(before.votedFor(), now.votedFor()));
  }

  private void add(Entry entry) {
    logMatching.appended(entry, requested.term(entry.index() - 1));
    requested.add(entry.index(), entry.term());
    if (entry.kind() == Entry.Kind.CONFIGURATION) {
      configurations.add(
          new IndexedConfiguration(entry.index(), Configuration.decode(entry.payload())));
    }
  }

  /** The core requests that this is made durable. */
  void requested(Persist persist, boolean leads, long applied) {
    inFlight.add(persist);
    HardState changed = persist.hardState();
    if (changed != null) {
      Violation.unless(
          changed.term() > requestedState.term() || isSameTermAndVote(requestedState, changed),
          () ->
              "the vote changed in the same term: %s after %s".formatted(changed, requestedState));
      requestedState = changed;
    }
    if (persist.entries().isEmpty()) {
      return;
    }
    long first = persist.entries().getFirst().index();
    Violation.unless(
        first <= requested.last() + 1,
        () -> "entry %d cannot follow entry %d".formatted(first, requested.last()));
    if (first <= requested.last()) {
      checkReplacement(persist.entries().getFirst(), persist.term(), leads, applied);
      cutAfter(first - 1);
    }
    for (Entry entry : persist.entries()) {
      if (leads && entry.kind() == Entry.Kind.CONFIGURATION) {
        IndexedConfiguration then = configurations.getLast();
        Configuration now = Configuration.decode(entry.payload());
        watcher.changes(entry, now, requested, then.index(), then.configuration());
      }
      add(entry);
    }
  }

  private void cutAfter(long index) {
    requested.cutAfter(index);
    while (configurations.size() > 1 && configurations.getLast().index() > index) {
      configurations.removeLast();
    }
  }

  /**
   * A delayed message of a deposed leader may replace an entry that a later leader has committed
   * without this server: Leader Completeness binds only the terms after a commit.
   */
  private void checkReplacement(Entry first, long term, boolean leads, long applied) {
    Violation.unless(
        !leads, () -> "a leader replaces entry %d of its log".formatted(first.index()));
    Violation.unless(
        first.index() > applied,
        () -> "entry %d is replaced, but was applied".formatted(first.index()));
    long here = requested.term(first.index());
    Violation.unless(
        here == first.term()
            || here != history.term(first.index())
            || first.index() > history.committedIn(term),
        () -> "entry %d of term %d is replaced, but was committed".formatted(first.index(), here));
  }

  /** The disk has confirmed all requests up to this one. */
  void durable(Input.Persisted done) {
    boolean found = false;
    while (!found && !inFlight.isEmpty()) {
      Persist next = inFlight.remove();
      found = next.term() == done.term() && next.index() == done.index();
      if (next.hardState() != null) {
        durableState = next.hardState();
      }
      for (Entry entry : next.entries()) {
        durable.add(entry.index(), entry.term());
      }
    }
  }

  /**
   * The core learns that the disk refuses all pending requests. Entries that they were to replace
   * may already be gone.
   */
  void refused() {
    durable.cutAfter(floor());
    inFlight.clear();
    requested.copy(durable);
    cutAfter(requested.last());
  }

  /** The last chunk of a leader's snapshot is being stored. */
  void installing(long index) {
    installing = index;
  }

  /** The snapshot could not be stored. */
  void notInstalled() {
    installing = NOTHING;
  }

  /** The snapshot is durable, and has replaced the log or its beginning. */
  void installed(long index, long term, Configuration configuration) {
    installing = NOTHING;
    if (durable.term(index) != term) {
      durable.restart(index, term);
    }
    if (requested.term(index) != term) {
      requested.restart(index, term);
      configurations.clear();
      configurations.add(new IndexedConfiguration(index, configuration));
    }
  }
}
