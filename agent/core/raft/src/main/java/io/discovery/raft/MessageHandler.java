package io.discovery.raft;

import io.discovery.invariant.Invariant;
import java.util.UUID;
import java.util.function.Consumer;

/** Handles messages: first by their term (Raft paper §5.1), then by their type. */
final class MessageHandler {
  private MessageHandler() {}

  static void receive(ServerState server, Message message) {
    if (message.term() > server.term() && !enterLaterTerm(server, message)) {
      return;
    }
    if (message.term() < server.term()) {
      outdated(server, message);
      return;
    }
    handle(server, message);
  }

  /** Handles a message of a later term. Returns whether it must be handled further. */
  private static boolean enterLaterTerm(ServerState server, Message message) {
    if (message instanceof Message.PreVote m) {
      VoteHandler.preVoteRequested(server, m);
      return false;
    }
    if (message instanceof Message.PreVoteReply m && m.granted()) {
      if (m.term() == server.term() + 1 && server.roleHandler instanceof Candidate candidate) {
        candidate.answered(m.from(), true, m.tailCut(), false, true);
      }
      return false;
    }
    // Dissertation §4.2.3: a server with an active leader ignores elections.
    if (message instanceof Message.Vote m
        && !m.transfer()
        && VoteHandler.hasActiveLeader(server, m.from())) {
      return false;
    }
    boolean wasLeader = server.roleHandler instanceof Leader;
    server.follow(message.term(), null);
    if (wasLeader
        && message instanceof Message.Outdated
        && server.roleHandler instanceof Follower follower) {
      // No leader has been elected in that term: a server that restarted had to begin it. No server
      // has more entries.
      follower.postponeTimeout(server.now + server.settings.timing().heartbeatNanos());
    }
    return true;
  }

  /**
   * Handles a message of an earlier term. A candidate or leader of that term gets an answer with
   * the current one. Without it, it would wait for ever: with pre-vote, nothing else brings it to a
   * later term (etcd's {@code Step}).
   */
  private static void outdated(ServerState server, Message message) {
    if (message instanceof Message.PreVote m) {
      VoteHandler.preVoteRequested(server, m);
    } else if (message instanceof Message.Append
        || message instanceof Message.Heartbeat
        || message instanceof Message.InstallSnapshot
        || message instanceof Message.Vote) {
      server.send(new Message.Outdated(server.self, message.from(), server.term()));
    }
  }

  private static void handle(ServerState server, Message message) {
    switch (message) {
      case Message.PreVote m -> VoteHandler.preVoteRequested(server, m);
      case Message.Vote m -> VoteHandler.voteRequested(server, m);
      case Message.PreVoteReply m -> {
        // A granted pre-vote of this term answers a request from before the term began.
        if (!m.granted()) {
          voted(server, m.from(), false, m.tailCut(), m.objects(), true);
        }
      }
      case Message.VoteReply m ->
          voted(server, m.from(), m.granted(), m.tailCut(), m.objects(), false);
      case Message.Append m -> {
        follow(server, m.from());
        AppendHandler.append(server, m);
      }
      case Message.Heartbeat m -> {
        follow(server, m.from());
        server.reads.heartbeatReceived();
        AppendHandler.heartbeat(server, m);
      }
      case Message.TimeoutNow _ -> {
        if (message.from().equals(server.leader)
            && server.mayCampaign()
            && server.now >= server.noVoteBefore) {
          Candidate.campaign(server, true);
        }
      }
      case Message.ReadIndexReply m -> server.reads.answered(m);
      case Message.Outdated _ -> {}
      case Message.InstallSnapshot m -> {
        follow(server, m.from());
        server.snapshotReceiver.received(m);
      }
      case Message.SnapshotReply m -> ifLeader(server, leader -> leader.stored(m));
      case Message.Appended m -> ifLeader(server, leader -> leader.appended(m));
      case Message.AppendRefused m -> ifLeader(server, leader -> leader.refused(m));
      case Message.HeartbeatReply m -> ifLeader(server, leader -> leader.heartbeatAnswered(m));
      case Message.ReadIndex m ->
          ifLeader(
              server,
              leader -> leader.read(new LeaderReads.Remote(m.from(), m.ticket()), m.guarantee()));
    }
  }

  private static void voted(
      ServerState server,
      UUID voter,
      boolean granted,
      boolean tailCut,
      boolean objects,
      boolean preVote) {
    if (server.roleHandler instanceof Candidate candidate) {
      candidate.answered(voter, granted, tailCut, objects, preVote);
    }
  }

  private static void ifLeader(ServerState server, Consumer<Leader> action) {
    if (server.roleHandler instanceof Leader leader) {
      action.accept(leader);
    }
  }

  /** Follows the leader of this term (paper §5.2). Election safety: a term has only one. */
  private static void follow(ServerState server, UUID from) {
    Invariant.check(!(server.roleHandler instanceof Leader), "a term has one leader");
    if (!from.equals(server.leader) || !(server.roleHandler instanceof Follower)) {
      server.follow(server.term(), from);
    }
    server.lastLeader = from;
    server.lastLeaderContactAt = server.now;
    if (server.roleHandler instanceof Follower follower) {
      follower.postponeTimeout(server.now + server.electionTimeout());
    }
  }
}
