package io.discovery.simulator;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.Member;
import io.discovery.world.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Checks the membership changes of leaders: one server at a time, each change committed before the
 * next one and after an entry of the leader's own term (Ongaro, "bug in single-server membership
 * changes", raft-dev 2015), and no server becomes a voter before it has caught up.
 */
final class MembershipChecker implements DurableLogModel.Watcher {
  private final Cluster cluster;

  /**
   * The entries that added each server, in any log. They include entries of deposed leaders, which
   * are never committed.
   */
  private final Map<UUID, List<EntryId>> addedBy = new HashMap<>();

  /** An entry, identified by index and term. */
  private record EntryId(long index, long term) {}

  MembershipChecker(Cluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void changes(
      Entry entry, Configuration now, LogTerms log, long before, Configuration then) {
    if (entry.index() == 1) {
      Violation.unless(
          now.equals(cluster.checks.history().configuration(0)),
          () -> "entry 1 is not the configuration with which the cluster was formed");
      return;
    }
    Set<UUID> changed = new HashSet<>(now.voters());
    changed.removeAll(then.voters());
    for (UUID id : then.voters()) {
      if (!now.voters().contains(id)) {
        changed.add(id);
      }
    }
    Violation.unless(
        changed.size() <= 1, () -> "entry %d changes several voters".formatted(entry.index()));
    Violation.unless(
        before == 0 || isCommitted(before, log.term(before), then),
        () ->
            "entry %d changes members before the change at %d is committed"
                .formatted(entry.index(), before));
    long start = entry.index() - 1;
    while (start > 0 && log.term(start - 1) == entry.term()) {
      start--;
    }
    long began = start;
    Violation.unless(
        log.term(began) == entry.term() && isCommitted(began, entry.term(), then),
        () ->
            "entry %d changes members, but its leader has committed nothing of term %d"
                .formatted(entry.index(), entry.term()));
    for (Member each : now.members()) {
      mayBe(each, then.find(each.id()), new EntryId(entry.index(), entry.term()), log);
    }
  }

  private boolean isCommitted(long index, long term, Configuration by) {
    return cluster.checks.history().term(index) == term
        || ElectionChecker.isOnMajority(cluster, index, term, by);
  }

  private void mayBe(Member now, @Nullable Member then, EntryId entryId, LogTerms log) {
    if (then == null) {
      addedBy.computeIfAbsent(now.id(), _ -> new ArrayList<>()).add(entryId);
    } else if (now.suffrage() == Member.Suffrage.VOTER
        && then.suffrage() != Member.Suffrage.VOTER) {
      Server server = cluster.find(now.id());
      long since =
          addedBy.getOrDefault(now.id(), List.of()).stream()
              .filter(
                  each -> each.index() < entryId.index() && log.term(each.index()) == each.term())
              .mapToLong(EntryId::index)
              .max()
              .orElse(0);
      Violation.unless(
          server == null
              || !server.id().equals(now.id())
              // Its disk has lost synced data that the leader relied on.
              || server.checker.isTailCut()
              || server.checker.logModel.durable.last() >= since,
          () ->
              "entry %d makes a server a voter that lacks even entry %d, which added it"
                  .formatted(entryId.index(), since));
    }
  }
}
