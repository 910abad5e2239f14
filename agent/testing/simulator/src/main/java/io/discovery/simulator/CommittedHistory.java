package io.discovery.simulator;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.catalog.codec.SnapshotCodec;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.simulator.locks.LockChecker;
import io.discovery.world.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

/**
 * The committed entries and the state after each. The first server that applies an entry records
 * it. Every other server must apply the same entry to the same state (State Machine Safety; Raft
 * paper, figure 3).
 *
 * <p>States are immutable and {@code apply} is a pure function. So a server with the identical
 * state and the identical entry gets the recorded result. Only a sample of the entries is computed
 * again, to verify that.
 */
final class CommittedHistory {
  /** One in so many entries is computed again. */
  private static final int ONE_IN_IS_VERIFIED = 8;

  private static final long FASTEST_CLOCK_PERCENT = 110;

  /**
   * The longest time between the stamping of an entry and its commit, ms; the wall clocks differ by
   * more.
   */
  private static final long MAX_COMMIT_MILLIS = 30_000;

  /** The topics that clients can watch. */
  private static final List<Topic> TOPICS = topics();

  private static final Command.Result DONE = new Command.Result.Done();

  /**
   * An entry that was applied.
   *
   * @param seenInTerm the term of the first server that applied it
   */
  record AppliedEntry(Entry entry, Snapshot before, ApplyResult outcome, long seenInTerm) {
    Snapshot after() {
      return outcome.next();
    }

    Command.Result result() {
      return outcome.result();
    }
  }

  /** Receives the committed changes. */
  interface Watcher {
    void changed(Entry entry, Configuration before, Configuration now);

    /** A command was applied. */
    void applied(Entry entry, Snapshot before, Snapshot after, Command.Result result);
  }

  private final BugSeams seams;
  private final AcknowledgedWrites writes;
  private final Watcher watcher;
  private final LongSupplier now;
  private final List<AppliedEntry> appliedEntries = new ArrayList<>();

  /** The committed configurations, by index. */
  private final TreeMap<Long, Configuration> configurations = new TreeMap<>();

  private long firstStamp;
  private long firstStampAt;

  /**
   * @param now real time, ns
   */
  CommittedHistory(
      BugSeams seams,
      AcknowledgedWrites writes,
      Configuration initial,
      Watcher watcher,
      LongSupplier now) {
    this.seams = seams;
    this.now = now;
    this.writes = writes;
    this.watcher = watcher;
    configurations.put(0L, initial);
  }

  private static List<Topic> topics() {
    List<Topic> topics =
        new ArrayList<>(
            List.of(
                new Topic.Nodes(),
                new Topic.Services(),
                new Topic.OfNode("node-0"),
                new Topic.OfService("service-0"),
                new Topic.AllSessions(),
                new Topic.KeyPrefix("")));
    Registers.KEYS.forEach(key -> topics.add(new Topic.Key(key)));
    LockChecker.KEYS.forEach(key -> topics.add(new Topic.Key(key)));
    return List.copyOf(topics);
  }

  long lastIndex() {
    return appliedEntries.size();
  }

  /**
   * The term of a committed entry; {@link LogTerms#NONE} if the index is not known to be committed.
   */
  long term(long index) {
    if (index == 0) {
      return 0;
    }
    return index <= appliedEntries.size() ? recorded(index).entry().term() : LogTerms.NONE;
  }

  private AppliedEntry recorded(long index) {
    return appliedEntries.get((int) index - 1);
  }

  /** The newest committed configuration. */
  Configuration configuration() {
    return configurations.lastEntry().getValue();
  }

  /** The configuration that was in effect after a committed entry. */
  Configuration configuration(long index) {
    return configurations.floorEntry(index).getValue();
  }

  /** The state after the newest applied entry. */
  Snapshot newest() {
    return appliedEntries.isEmpty() ? CheckedCatalog.EMPTY : appliedEntries.getLast().after();
  }

  /**
   * The last entry that was certainly committed before a later term had a leader. All later leaders
   * must have it (Leader Completeness).
   */
  long committedIn(long term) {
    for (int i = appliedEntries.size(); i > 0; i--) {
      if (appliedEntries.get(i - 1).seenInTerm() <= term) {
        return i;
      }
    }
    return 0;
  }

  /**
   * A server applies an entry.
   *
   * @param term the server's term
   */
  AppliedEntry applied(int slot, long term, Snapshot state, Entry entry) {
    long index = entry.index();
    Violation.unless(
        state.index() + 1 == index,
        () -> "entry %d is applied to the state of index %d".formatted(index, state.index()));
    if (index > appliedEntries.size()) {
      return append(term, state, entry);
    }
    AppliedEntry recorded = recorded(index);
    Violation.unless(
        LogMatchingChecker.areEqual(recorded.entry(), entry),
        () ->
            "two entries are applied at %d: of term %d before, now of term %d"
                .formatted(index, recorded.entry().term(), entry.term()));
    if (!isIdentical(recorded.before(), state) || (index + slot) % ONE_IN_IS_VERIFIED == 0) {
      ApplyResult recomputed = apply(state, entry);
      checkEqual(recorded.after(), recomputed.next());
      Violation.unless(
          recorded.result().equals(recomputed.result()),
          () -> "entry %d had another result before: %s".formatted(index, recorded.result()));
    }
    return recorded;
  }

  @SuppressWarnings("ReferenceEquality") // comparing the content would cost as much as apply
  private static boolean isIdentical(Snapshot one, Snapshot other) {
    return one == other;
  }

  private AppliedEntry append(long term, Snapshot state, Entry entry) {
    ApplyResult applied = apply(state, entry);
    Snapshot next = applied.next();
    AppliedEntry recorded = new AppliedEntry(entry, state, applied, term);
    appliedEntries.add(recorded);
    time(state.clusterTime(), next.clusterTime());
    for (Topic topic : TOPICS) {
      Violation.unless(
          next.indexOf(topic) >= state.indexOf(topic),
          () -> "index of %s went back".formatted(topic));
    }
    if (entry.kind() == Entry.Kind.COMMAND) {
      watcher.applied(entry, state, next, applied.result());
    }
    if (entry.kind() == Entry.Kind.CONFIGURATION) {
      Configuration then = configuration();
      configurations.put(entry.index(), Configuration.decode(entry.payload()));
      watcher.changed(entry, then, configuration());
    }
    return recorded;
  }

  /**
   * Cluster time must not go back, nor advance faster than real time. It does not depend on wall
   * clocks.
   */
  private void time(long before, long after) {
    Violation.unless(after >= before, () -> "cluster time went back to %d".formatted(after));
    if (before == 0) {
      firstStamp = after;
      firstStampAt = now.getAsLong();
    } else if (after > before) {
      long most = (now.getAsLong() - firstStampAt) / 1_000_000 * FASTEST_CLOCK_PERCENT / 100;
      Violation.unless(
          after - firstStamp <= most + MAX_COMMIT_MILLIS,
          () ->
              "cluster time advanced by %d ms in %d ms"
                  .formatted(after - firstStamp, (now.getAsLong() - firstStampAt) / 1_000_000));
    }
  }

  private ApplyResult apply(Snapshot state, Entry entry) {
    switch (entry.kind()) {
      case TERM_START -> {
        return new ApplyResult(Apply.skip(state, entry.index()), DONE, Set.of());
      }
      case CONFIGURATION -> {
        int level = Configuration.decode(entry.payload()).featureLevel();
        return new ApplyResult(Apply.configured(state, entry.index(), level), DONE, Set.of());
      }
      case COMMAND -> {}
    }
    CommandCodec.Stamped stamped = CommandCodec.decode(entry.payload(), CheckedCatalog.PARTS);
    if (entry.index() > appliedEntries.size()) {
      long value = Registers.valueIn(stamped.command());
      if (value != Registers.NO_VALUE) {
        writes.written(value, entry.index());
      }
    }
    ApplyResult applied =
        Apply.apply(state, entry.index(), stamped.clusterTime(), stamped.command());
    return seams.applied(state, stamped.command(), applied);
  }

  private Snapshot after(long index) {
    return index == 0 ? CheckedCatalog.EMPTY : recorded(index).after();
  }

  /** Checks a state that a server has published or read from a snapshot. */
  void check(Snapshot found) {
    long index = found.index();
    Violation.unless(
        index <= appliedEntries.size(),
        () -> "there is a state of index %d, which was never applied".formatted(index));
    if (!isIdentical(after(index), found)) {
      checkEqual(after(index), found);
    }
  }

  /** Checks that a state equals the recorded one. */
  void checkEqual(Snapshot known, Snapshot found) {
    Violation.unless(
        known.equals(found),
        () ->
            "the state at index %d has hash %08x, but had %08x before"
                .formatted(found.index(), hash(found), hash(known)));
  }

  private static long hash(Snapshot snapshot) {
    CRC32C crc = new CRC32C();
    SnapshotCodec.records(snapshot).forEachRemaining(crc::update);
    return crc.getValue();
  }
}
