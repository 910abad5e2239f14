package io.discovery.raft;

import java.util.UUID;

/** Decides whether a server gives its vote. */
final class VoteHandler {
  private VoteHandler() {}

  /**
   * Answers a pre-vote (dissertation §9.6): granted if this server would vote for the sender in
   * that term. Nothing is stored. If only its own log, which has more entries, prevents the vote,
   * this server soon runs for election itself.
   */
  static void preVoteRequested(ServerState server, Message.PreVote m) {
    boolean eligible =
        m.term() > server.term()
            && !hasActiveLeader(server, m.from())
            && server.now >= server.noVoteBefore;
    boolean granted =
        eligible && isUpToDate(server, m.lastIndex(), m.lastTerm()) && !hasPriority(server, m);
    server.send(
        new Message.PreVoteReply(
            server.self,
            m.from(),
            granted ? m.term() : Math.max(server.term(), m.term() - 1),
            granted,
            server.hardState.tailCut(),
            !granted && objects(server, eligible, m.lastIndex(), m.lastTerm())));
    if (eligible && server.roleHandler instanceof Follower follower) {
      if (granted) {
        follower.deferElection();
      } else {
        follower.campaignSoon();
      }
    }
  }

  /**
   * Whether this candidate has priority over the sender. Two candidates that send pre-votes at the
   * same time with equal logs would each grant the other's, then vote for themselves, and a whole
   * timeout would pass without a leader. So the candidate with the higher id refuses, and the other
   * one grants (after raft-rs, pull request 420, "judge split prevote").
   */
  private static boolean hasPriority(ServerState server, Message.PreVote m) {
    return server.roleHandler instanceof Candidate candidate
        && candidate.awaitsPreVotes()
        && m.term() == server.term() + 1
        && m.lastIndex() == server.log.lastIndex()
        && m.lastTerm() == server.log.lastTerm()
        && server.self.compareTo(m.from()) > 0;
  }

  /** Whether a server that refuses its vote to a log with this last entry also refuses consent. */
  private static boolean objects(ServerState server, boolean eligible, long index, long term) {
    if (!eligible || server.isVoter()) {
      return true;
    }
    long committed = Math.max(server.commitIndex, server.configurations.indexBefore());
    boolean lacksCommitted =
        !server.rules.isUpToDate(index, term, committed, server.log.term(committed));
    return server.rules.nonVoterObjects(server.mayCampaign(), lacksCommitted);
  }

  private static boolean isUpToDate(ServerState server, long index, long term) {
    return server.rules.isUpToDate(index, term, server.log.lastIndex(), server.log.lastTerm());
  }

  /**
   * Whether there is an active leader: this server is one, or got a message from one within an
   * election timeout. Then another server's candidacy is no reason for an election (dissertation
   * §4.2.3), so removed and returning servers cause none. The leader's lease depends on this, so a
   * later term, which any server may begin, does not change it. If the candidate is that leader, it
   * no longer leads.
   */
  static boolean hasActiveLeader(ServerState server, UUID candidate) {
    boolean recent =
        server.lastLeader != null
            && !server.lastLeader.equals(candidate)
            && server.rules.hasRecentLeaderContact(
                server.now, server.lastLeaderContactAt, server.settings.timing());
    return recent || server.roleHandler.role() == Role.LEADER;
  }

  /**
   * Answers a request for a vote (paper §5.2, §5.4.1): one vote in a term, durable before it is
   * sent, for a log that has everything which this one may have committed. A restarted server gives
   * no vote for one longest election timeout, because it may have answered a heartbeat on which a
   * leader's lease depends.
   */
  static void voteRequested(ServerState server, Message.Vote m) {
    UUID votedFor = server.hardState.votedFor();
    boolean again = m.from().equals(votedFor);
    boolean eligible =
        server.rules.mayVoteFor(m.from(), votedFor, server.leader)
            && (m.transfer() || !hasActiveLeader(server, m.from()))
            && (again || !server.durable.isOutstanding())
            && server.now >= server.noVoteBefore;
    boolean granted = eligible && isUpToDate(server, m.lastIndex(), m.lastTerm());
    if (!granted) {
      server.send(reply(server, m, false, objects(server, eligible, m.lastIndex(), m.lastTerm())));
      if (eligible && server.leader == null && server.roleHandler instanceof Follower follower) {
        // The request has ended this server's own candidacy, and only this server has the whole
        // log. If the term has a leader, this is the leader's own request, which arrives a second
        // time, and the leader's lease depends on this server.
        follower.campaignSoon();
      }
      return;
    }
    if (!again) {
      server.voteFor(server.term(), m.from());
    }
    server.durable.sendWhenAllDurable(reply(server, m, true, false));
    if (server.roleHandler instanceof Follower follower) {
      follower.postponeTimeout(server.now + server.electionTimeout());
    }
  }

  private static Message reply(
      ServerState server, Message.Vote m, boolean granted, boolean objects) {
    return new Message.VoteReply(
        server.self, m.from(), server.term(), granted, server.hardState.tailCut(), objects);
  }
}
