package io.discovery.server.consensus;

import io.discovery.raft.Outcome;

/** The result of a proposal. */
public sealed interface ProposalResult<R> {
  /**
   * The entry is committed, applied and published.
   *
   * @param index index of the entry
   * @param term term in which the leader appended the entry
   * @param result what {@link StateMachine#apply} returned
   */
  record Applied<R>(long index, long term, R result) implements ProposalResult<R> {}

  /** The proposal has no result. The kind of failure tells what the caller may assume. */
  record Failed<R>(Outcome.Failure why) implements ProposalResult<R> {}
}
