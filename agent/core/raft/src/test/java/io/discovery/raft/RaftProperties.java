package io.discovery.raft;

import io.discovery.raft.persistent.Entry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** The invariants of a {@link Cluster} (Raft paper, figure 3), checked after every step. */
final class RaftProperties {
  private final Map<Long, UUID> leaders = new HashMap<>();
  private final Map<UUID, Long> terms = new HashMap<>();
  private final List<Entry> applied = new ArrayList<>();

  /** Every entry that was ever durable on any server, by term and index. */
  private final Map<List<Long>, Entry> durableEntries = new HashMap<>();

  private final Set<Long> commands = new HashSet<>();
  private final Map<Long, Long> acknowledgedAtReadStart = new HashMap<>();

  /** Highest index of a write that was acknowledged. */
  private long acknowledged;

  int elections() {
    return leaders.size();
  }

  int committed() {
    return applied.size();
  }

  boolean contains(long command) {
    return commands.contains(command);
  }

  /** Election Safety: at most one leader in a term. */
  void status(Server server) {
    Status status = server.status();
    if (status.leads()) {
      UUID other = leaders.putIfAbsent(status.term(), server.id);
      check(other == null || other.equals(server.id), "two leaders in term " + status.term());
    }
    Long before = terms.put(server.id, status.term());
    boolean decreased = status.term() < (before == null ? 0 : before);
    check(!decreased || server.steps == 1, "the term decreased");
  }

  /** State Machine Safety: no two servers apply different entries at an index. */
  void applied(Server server, Entry entry) {
    check(entry.index() == server.applied + 1, "an entry is applied once and in order");
    check(
        entry.equals(server.disk().find(entry.index())),
        "an entry is durable before it is applied");
    if (entry.index() <= applied.size()) {
      Entry other = applied.get((int) entry.index() - 1);
      check(same(other, entry), "two entries at index " + entry.index());
    } else {
      applied.add(entry);
      if (entry.kind() == Entry.Kind.COMMAND) {
        check(commands.add(command(entry)), "a command was applied twice");
      }
    }
  }

  /** The number that is a command's payload. */
  static long command(Entry entry) {
    return ByteBuffer.wrap(entry.payload()).getLong();
  }

  /**
   * State Machine Safety: a snapshot equals the state after the applied entries up to its index.
   */
  void restored(MemoryDisk.Image image) {
    List<Long> expected = new ArrayList<>();
    for (Entry entry : applied.subList(0, (int) image.index())) {
      if (entry.kind() == Entry.Kind.COMMAND) {
        expected.add(command(entry));
      }
    }
    check(expected.equals(image.commands()), "a snapshot contains the wrong state");
    check(
        applied.get((int) image.index() - 1).term() == image.term(),
        "a snapshot belongs to another history");
  }

  /**
   * Log Matching: if two logs have an entry with the same index and term, they are equal up to it.
   * This covers Leader Append-Only.
   */
  void logsMatch(Iterable<Server> servers) {
    List<MemoryDisk> all = new ArrayList<>();
    servers.forEach(server -> all.add(server.disk()));
    for (MemoryDisk a : all) {
      for (MemoryDisk b : all) {
        boolean same = false;
        for (long i = Math.min(a.lastIndex(), b.lastIndex()); i > 0; i--) {
          Entry x = a.find(i);
          Entry y = b.find(i);
          if (x == null || y == null) {
            break;
          }
          same |= x.term() == y.term();
          check(!same || same(x, y), "logs differ before a common entry");
        }
      }
    }
  }

  /** Leader Completeness: a leader's log has every entry that any server ever applied. */
  void leaderIsComplete(Server leader) {
    long newest = leaders.keySet().stream().mapToLong(Long::longValue).max().orElse(0);
    if (leader.status().term() == newest) {
      for (long i = Math.min(applied.size(), leader.disk().lastIndex()); i > 0; i--) {
        Entry here = leader.disk().find(i);
        check(
            here == null || same(applied.get((int) i - 1), here),
            "a leader lacks a committed entry");
      }
    }
  }

  /** Checks the entry that was made durable last. */
  void persisted(Server server) {
    Entry last = server.disk().find(server.disk().lastIndex());
    if (last != null) {
      check(
          last.term() <= server.disk().state().term(),
          "an entry has a later term than the hard state");
      Entry other = durableEntries.putIfAbsent(List.of(last.term(), last.index()), last);
      check(other == null || same(other, last), "two entries of one term and index");
    }
  }

  void resolved(Outcome outcome) {
    if (outcome instanceof Outcome.Committed committed) {
      acknowledged = Math.max(acknowledged, committed.index());
    }
  }

  void readBegins(long id) {
    acknowledgedAtReadStart.put(id, acknowledged);
  }

  /** Linearizable: a read sees every write acknowledged before it began. */
  void read(long id, long appliedThere) {
    Long atLeast = acknowledgedAtReadStart.get(id);
    check(atLeast != null && appliedThere >= atLeast, "a stale read");
  }

  static boolean same(Entry a, Entry b) {
    return a.term() == b.term()
        && a.index() == b.index()
        && a.kind() == b.kind()
        && Arrays.equals(a.payload(), b.payload());
  }

  private static void check(boolean holds, String what) {
    if (!holds) {
      throw new AssertionError(what);
    }
  }
}
