package io.discovery.raft.bootstrap;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the caller must do after a step. No part depends on another one.
 *
 * @param queries queries to send now
 * @param reply the answer to the query of this step ({@link Input.Queried}), to be sent at once;
 *     null after any other input
 * @param persist to be made durable in place of the present state, and answered with {@link
 *     Input.Persisted} or {@link Input.NotPersisted}; no other state is returned before that
 * @param formed once in each process: the cluster to which the server belongs, when that is durable
 * @param join a cluster that this server could join; in every output while that is possible
 * @param waiting a line for the log, once a minute while the server belongs to no cluster, or has
 *     found servers of another cluster than its own; else empty
 * @param replacedBy the cluster that an operator has recovered from the surviving logs of this
 *     server's cluster. The process must stop and not open its log again. Durable; in every output
 *     from then on
 * @param wakeAt when to call again with {@link Input.TimePassed} if there is no other input before;
 *     {@link #NEVER}: not at all
 */
public record Output(
    List<PeerQuery> queries,
    @Nullable PeerStatus reply,
    @Nullable BootstrapState persist,
    @Nullable FormedCluster formed,
    @Nullable JoinableCluster join,
    String waiting,
    @Nullable UUID replacedBy,
    long wakeAt) {
  /** Later than any time. */
  public static final long NEVER = Long.MAX_VALUE;
}
