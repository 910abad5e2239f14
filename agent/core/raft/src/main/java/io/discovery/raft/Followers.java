package io.discovery.raft;

import io.discovery.raft.persistent.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The servers that a leader replicates to: the members of the newest configuration, and removed
 * servers until they have received their removal. Only voters are counted.
 */
final class Followers {
  private final ServerState server;
  private final SortedMap<UUID, Progress> all = new TreeMap<>();

  Followers(ServerState server) {
    this.server = server;
    configurationChanged();
  }

  /** Called when another configuration takes effect. */
  void configurationChanged() {
    for (Member member : server.configuration().members()) {
      if (!member.id().equals(server.self)) {
        all.computeIfAbsent(
            member.id(), id -> new Progress(id, server.log.lastIndex(), server.now));
      }
    }
    for (Progress each : all.values()) {
      boolean member = server.configuration().find(each.id) != null;
      each.setMember(member, server.log.lastIndex(), server.now);
    }
  }

  /** Drops removed servers that have received their removal or cannot be reached. */
  void dropRemoved() {
    if (server.configurations.index() <= server.commitIndex) {
      all.values()
          .removeIf(each ->
              each.isRemoved()
                  && (!each.recentlyActive
                      || each.match() >= server.configurations.index()
                      || each.state() == Progress.State.SNAPSHOT));
    }
  }

  /**
   * The last index to send to a follower. A removed server gets the log up to its removal and no
   * further, because it could reintroduce entries that it holds.
   */
  long lastIndexToSend(Progress each) {
    return each.isRemoved() ? server.configurations.index() : server.log.lastIndex();
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  Collection<Progress> all() {
    return all.values();
  }

  @Nullable Progress find(UUID id) {
    return all.get(id);
  }

  private Progress voter(UUID id) {
    Progress progress = all.get(id);
    if (progress == null) {
      throw new IllegalStateException(
          "invariant broken: the leader has no replication state for a voter");
    }
    return progress;
  }

  /** Whether the condition holds for a majority of the voters. */
  boolean majority(boolean self, Predicate<Progress> other) {
    return Quorum.has(server.voters(), id -> id.equals(server.self) ? self : other.test(voter(id)));
  }

  /**
   * Whether a voter has entries in flight, and no voter has acknowledged the whole log. Then no
   * voter would be sent a new entry at once.
   */
  boolean areVotersBusy() {
    boolean busy = false;
    for (UUID id : server.voters()) {
      if (!id.equals(server.self)) {
        Progress each = voter(id);
        if (each.match() == server.log.lastIndex()) {
          return false;
        }
        busy |= each.isBusy();
      }
    }
    return busy;
  }

  /** The highest value that a majority of the voters has reached. */
  long reached(long self, ToLongFunction<Progress> other) {
    return Quorum.reached(
        server.voters(), id -> id.equals(server.self) ? self : other.applyAsLong(voter(id)));
  }

  /** The highest feature level that all voters support; -1 until all have reported theirs. */
  int features() {
    int lowest = Integer.MAX_VALUE;
    for (UUID id : server.voters()) {
      lowest = Math.min(lowest, features(id));
    }
    return lowest;
  }

  /** The feature level that a member supports; -1 if unknown. */
  int features(UUID id) {
    if (id.equals(server.self)) {
      return server.settings.features();
    }
    Progress progress = all.get(id);
    return progress == null ? -1 : progress.features;
  }

  /** The voter with the most complete log, except this server. */
  @Nullable Progress mostComplete() {
    Progress mostComplete = null;
    for (UUID id : server.voters()) {
      Progress each = all.get(id);
      if (each != null && (mostComplete == null || each.match() > mostComplete.match())) {
        mostComplete = each;
      }
    }
    return mostComplete;
  }

  /** Snapshot transfers in progress: the entries after those snapshots are needed soon. */
  List<SnapshotTransfer> transfers() {
    List<SnapshotTransfer> transfers = new ArrayList<>();
    for (Progress each : all.values()) {
      if (each.transfer != null) {
        transfers.add(each.transfer);
      }
    }
    return transfers;
  }
}
