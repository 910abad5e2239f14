package io.discovery.raft;

/** The roles of a server (Raft paper, figure 4). */
public enum Role {
  /** Stores what a leader sends, or waits for a leader. */
  FOLLOWER,
  /** Has requested votes and waits for a majority. */
  CANDIDATE,
  /** Decides the order of the log. */
  LEADER
}
