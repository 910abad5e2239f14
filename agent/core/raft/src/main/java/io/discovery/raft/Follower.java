package io.discovery.raft;

/**
 * A follower: it stores what the leader sends and starts an election when it receives nothing for a
 * timeout (Raft paper §5.2).
 */
final class Follower implements RoleHandler {
  private final ServerState server;
  private long dueAt;

  Follower(ServerState server, long dueAt) {
    this.server = server;
    this.dueAt = server.mayCampaign() ? dueAt : Output.NEVER;
  }

  @Override
  public Role role() {
    return Role.FOLLOWER;
  }

  @Override
  public long dueAt() {
    return dueAt;
  }

  @Override
  public void due() {
    if (server.durable.stalled) {
      postponeTimeout(server.now + server.electionTimeout());
    } else if (server.mayCampaign()) {
      Candidate.startPreVote(server);
    } else {
      dueAt = Output.NEVER;
    }
  }

  /** Postpones the election timeout, because a leader sent a message or this server gave a vote. */
  void postponeTimeout(long until) {
    dueAt = server.mayCampaign() ? until : Output.NEVER;
  }

  /**
   * Defers an election of its own: another server is about to ask for votes and can win. Two
   * candidates at the same moment would split the votes, which costs a whole timeout.
   */
  void deferElection() {
    if (server.mayCampaign()) {
      dueAt = Math.max(dueAt, server.now + server.settings.timing().heartbeatNanos());
    }
  }

  /**
   * Runs for election soon: there is no leader, and the candidate lacks entries that this server
   * has. Of three voters no other one is left to run. Of more, several may have the entries, so
   * each waits for a random delay.
   */
  void campaignSoon() {
    if (server.mayCampaign()) {
      int otherCandidates = Math.max(0, server.voters().size() - 3);
      dueAt = Math.min(dueAt, server.now + server.randomDelay(otherCandidates));
    }
  }

  @Override
  public void persisted() {}

  @Override
  public boolean ignoresPersisted() {
    return true;
  }

  /**
   * A server that is no voter does not run for election. One that has just become a voter waits for
   * a full timeout.
   */
  @Override
  public void configurationChanged() {
    postponeTimeout(server.now + server.electionTimeout());
  }

  @Override
  public void compact() {
    server.compact(Long.MAX_VALUE);
  }

  @Override
  public void flush() {}

  @Override
  public void end() {}
}
