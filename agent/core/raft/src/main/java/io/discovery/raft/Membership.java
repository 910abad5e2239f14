package io.discovery.raft;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.Member;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A leader's changes of the configuration: one server at a time (dissertation §4.1), and only once
 * an entry of the leader's own term is committed (Ongaro, "bug in single-server membership
 * changes", raft-dev 2015). It also makes the automatic changes: a joining server becomes a voter
 * once it has caught up, and the feature level rises once every voter supports it.
 *
 * <p>A committed removal is followed by the same configuration once more. A server that finds this
 * entry after a restart knows that the removal is committed, and elects leaders without the removed
 * server (see {@link Candidate}). The client is answered after that entry is committed.
 */
final class Membership {
  private static final String RETRY = "; try again later";

  private final ServerState server;
  private final Followers followers;
  private final long termStartIndex;

  Membership(ServerState server, Followers followers, long termStartIndex) {
    this.server = server;
    this.followers = followers;
    this.termStartIndex = termStartIndex;
  }

  private boolean mayChange() {
    return server.rules.mayChangeMembers(
        server.commitIndex, termStartIndex, server.configurations.index());
  }

  /** Appends the changed configuration, or refuses the change. */
  void change(long id, MemberChange change) {
    String why =
        mayChange()
            ? refusal(change)
            : "another change is in progress, or the leader has only just been elected" + RETRY;
    if (why != null) {
      server.effects.outcomes.add(
          new Output.Resolved(
              id,
              new Outcome.Rejected(
                  Outcome.Reason.MEMBERS, "cannot change the Raft peers: " + why)));
      return;
    }
    Entry entry = append(changed(change));
    if (server.configurations.isRemovalUnconfirmed()) {
      server.proposals.awaitConfirmation(id);
    } else {
      server.proposals.appended(id, entry);
    }
  }

  private Entry append(Configuration next) {
    Entry entry = Entry.of(next, server.term(), server.log.lastIndex() + 1);
    server.append(List.of(entry));
    server.proposals.confirmRemoval(entry);
    return entry;
  }

  private Configuration changed(MemberChange change) {
    Configuration now = server.configuration();
    return switch (change) {
      case MemberChange.Add c ->
          now.with(
              new Member(
                  c.id(),
                  c.address(),
                  c.votes() ? Member.Suffrage.JOINING : Member.Suffrage.LEARNER));
      case MemberChange.Promote c -> now.with(member(c.id()).with(Member.Suffrage.VOTER));
      case MemberChange.Remove c -> now.without(c.id());
      case MemberChange.Readdress c ->
          now.with(new Member(c.id(), c.address(), member(c.id()).suffrage()));
    };
  }

  private Member member(UUID id) {
    Member member = server.configuration().find(id);
    if (member == null) {
      throw new IllegalStateException("invariant broken: the server to change is not a Raft peer");
    }
    return member;
  }

  /** Why the change is refused and the remedy; null if it is allowed. */
  private @Nullable String refusal(MemberChange change) {
    Member member = server.configuration().find(change.id());
    return switch (change) {
      case MemberChange.Add c -> {
        if (member != null && (!c.votes() || member.suffrage() != Member.Suffrage.LEARNER)) {
          yield "server %s is a member already".formatted(c.id());
        }
        yield member == null && server.configuration().members().size() >= Configuration.MAX_MEMBERS
            ? "the cluster already has the maximum of %d servers; remove one first"
                .formatted(Configuration.MAX_MEMBERS)
            : address(c.address());
      }
      case MemberChange.Promote c -> member == null ? notMember(c.id()) : promotionRefusal(member);
      case MemberChange.Remove c -> {
        if (member == null) {
          yield notMember(c.id());
        }
        yield server.voters().equals(List.of(c.id()))
            ? "server %s is the last voter; add another voter first".formatted(c.id())
            : null;
      }
      case MemberChange.Readdress c -> member == null ? notMember(c.id()) : address(c.address());
    };
  }

  private static String notMember(UUID id) {
    return "server %s is not a member; see \"discovery operator raft list-peers\"".formatted(id);
  }

  private static @Nullable String address(String address) {
    return address.getBytes(StandardCharsets.UTF_8).length > Member.MAX_ADDRESS_BYTES
        ? "the address is longer than %d bytes".formatted(Member.MAX_ADDRESS_BYTES)
        : null;
  }

  /** Why the member cannot become a voter yet; null if it can. */
  private @Nullable String promotionRefusal(Member member) {
    UUID id = member.id();
    if (member.suffrage() == Member.Suffrage.VOTER) {
      return "server %s is a voter already".formatted(id);
    }
    if (server.voters().size() >= Configuration.MAX_VOTERS) {
      return "the cluster already has the maximum of %d voters; remove one first"
          .formatted(Configuration.MAX_VOTERS);
    }
    int level = server.configuration().featureLevel();
    if (followers.features(id) < level) {
      return "server %s is not known to support the cluster's feature level %d; upgrade discovery on that server"
          .formatted(id, level);
    }
    Progress progress = followers.find(id);
    long election = server.settings.timing().electionNanos();
    boolean caughtUp =
        progress != null
            && progress
                .catchUp()
                .isDone(progress.match(), server.log.lastIndex(), server.now, election);
    return server.rules.mayPromote(caughtUp)
        ? null
        : "server %s has not caught up with the leader yet".formatted(id) + RETRY;
  }

  /** Makes an automatic change, at most one in each step. Called at the end of every step. */
  void flush() {
    if (!mayChange()) {
      return;
    }
    if (server.configurations.isRemovalUnconfirmed()) {
      append(server.configuration());
      return;
    }
    for (Member each : server.configuration().members()) {
      if (each.suffrage() == Member.Suffrage.JOINING && promotionRefusal(each) == null) {
        append(server.configuration().with(each.with(Member.Suffrage.VOTER)));
        return;
      }
    }
    int level = server.configuration().featureLevel();
    if (level < server.settings.features()) {
      raise(level);
    }
  }

  /** Raises the feature level to the highest one that all voters support. */
  private void raise(int present) {
    int level = followers.features();
    if (level > present) {
      append(server.configuration().at(level));
    }
  }
}
