package io.discovery.raft.persistent;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state, besides the log, that must survive a crash (Raft paper, figure 2, "persistent state").
 *
 * @param term latest term that the server has seen; 0 before the first
 * @param votedFor the candidate that it voted for in that term
 * @param tailCut whether the tail of its log was cut at a start and no leader has replicated
 *     everything to it since. It may have acknowledged the entries that it lacks, so its vote is
 *     restricted (see {@code RaftCore})
 */
public record HardState(long term, @Nullable UUID votedFor, boolean tailCut) {
  /** The hard state of a server that has never taken part in a cluster. */
  public static final HardState INITIAL = new HardState(0, null, false);

  /** A copy without {@link #tailCut}. */
  public HardState withCompleteTail() {
    return new HardState(term, votedFor, false);
  }
}
