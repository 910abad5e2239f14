package io.discovery.raft;

import io.discovery.raft.persistent.Member;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * A candidate: it asks whether it could win (pre-vote, dissertation §9.6) and, if so, requests
 * votes (Raft paper §5.2). A pre-vote changes no server's term, so a server that was cut off does
 * not depose a leader when it returns.
 */
final class Candidate implements RoleHandler {
  private final ServerState server;

  /** Voters that granted their vote, and whether the tail of their log was cut. */
  private final Map<UUID, Boolean> granted = new HashMap<>();

  private final Set<UUID> refused = new HashSet<>();

  /** Members that consent: they granted their vote, or have no vote and no objection. */
  private final Set<UUID> consenting = new HashSet<>();

  private final boolean preVote;
  private final long startedAt;
  private final long dueAt;

  private Candidate(ServerState server, boolean preVote) {
    this.server = server;
    this.preVote = preVote;
    this.startedAt = server.now;
    this.dueAt = server.isSoleVoter() ? Output.NEVER : server.now + server.electionTimeout();
  }

  /** Starts a pre-vote; a sole voter starts the election itself. */
  static void startPreVote(ServerState server) {
    if (server.isSoleVoter()) {
      campaign(server, false);
      return;
    }
    server.clearLeader();
    Candidate candidate = new Candidate(server, true);
    server.become(candidate);
    candidate.grant(server.self, server.hardState.tailCut());
    for (Member each : server.electorate()) {
      if (!each.id().equals(server.self)) {
        server.send(
            new Message.PreVote(
                server.self,
                each.id(),
                server.term() + 1,
                server.log.lastIndex(),
                server.log.lastTerm()));
      }
    }
  }

  /**
   * Starts an election: a new term, with a vote for itself. Votes are requested once that vote is
   * durable. Otherwise a candidate that lost its hard state and the end of its log could be elected
   * by votes for the longer log.
   *
   * @param transfer whether the leader requested this election
   */
  static void campaign(ServerState server, boolean transfer) {
    server.clearLeader();
    server.become(new Candidate(server, false));
    server.voteFor(server.term() + 1, server.self);
    for (Member each : server.electorate()) {
      if (!each.id().equals(server.self)) {
        server.durable.sendWhenAllDurable(
            new Message.Vote(
                server.self,
                each.id(),
                server.term(),
                server.log.lastIndex(),
                server.log.lastTerm(),
                transfer));
      }
    }
  }

  /**
   * Whether the answers to the pre-vote may still be in flight. A candidate that has no majority
   * after that may be unable to win, and must not keep other candidates from winning.
   */
  boolean awaitsPreVotes() {
    return preVote && server.now < startedAt + server.settings.timing().heartbeatNanos();
  }

  @Override
  public Role role() {
    return Role.CANDIDATE;
  }

  @Override
  public long dueAt() {
    return dueAt;
  }

  /** No candidate has won: tries again after another random timeout (paper §5.2). */
  @Override
  public void due() {
    startPreVote(server);
  }

  @Override
  public boolean ignoresPersisted() {
    return false;
  }

  /** Its own vote counts once it is durable. */
  @Override
  public void persisted() {
    if (!preVote) {
      grant(server.self, server.hardState.tailCut());
      countVotes();
    }
  }

  /**
   * Counts the answer of a voter.
   *
   * @param preVote whether the answer is to a pre-vote
   */
  void answered(
      UUID voter, boolean voteGranted, boolean tailCut, boolean objects, boolean preVote) {
    if (preVote == this.preVote
        && server.electorate().stream().anyMatch(each -> each.id().equals(voter))) {
      if (voteGranted) {
        grant(voter, tailCut);
      } else {
        refused.add(voter);
        if (!objects) {
          consenting.add(voter);
        }
      }
      countVotes();
    }
  }

  private void grant(UUID voter, boolean tailCut) {
    granted.put(voter, tailCut);
    consenting.add(voter);
  }

  private boolean isElected() {
    int completeVotes = 0;
    for (UUID voter : server.voters()) {
      completeVotes += Boolean.FALSE.equals(granted.get(voter)) ? 1 : 0;
    }
    boolean tailCut = server.hardState.tailCut();
    int consents = 0;
    int required = 0;
    for (Member member : server.electorate()) {
      if (server.rules.asksLearners(tailCut) || member.suffrage() == Member.Suffrage.VOTER) {
        required++;
        UUID id = member.id();
        // A learner or a removed server has no vote: it is enough that it does not object.
        consents +=
            (server.voters().contains(id) ? granted.containsKey(id) : consenting.contains(id))
                ? 1
                : 0;
      }
    }
    return server.rules.isElected(
        completeVotes, consents, tailCut, server.voters().size(), required);
  }

  private void countVotes() {
    if (isElected()) {
      if (preVote) {
        campaign(server, false);
      } else {
        Leader.lead(server);
      }
    } else if (Quorum.has(server.voters(), refused::contains)) {
      server.follow(server.term(), null);
    }
  }

  @Override
  public void configurationChanged() {}

  @Override
  public void compact() {
    server.compact(Long.MAX_VALUE);
  }

  @Override
  public void flush() {}

  @Override
  public void end() {}
}
