/**
 * Runs the Raft core: the path of a proposal from any thread to an applied and published result.
 * Begin with {@link io.discovery.server.consensus.Consensus}.
 *
 * <p><b>Threads.</b> The thread {@code raft} owns the core, the clock and the state machine; {@code
 * raft-log} owns the files and syncs them. A proposal is added to the queue of {@code raft}. That
 * thread passes all waiting proposals to the core in one step and hands the entries to {@code
 * raft-log}, which writes all waiting entries with one sync. Then {@code raft} applies the entries,
 * publishes one state for readers, and only after that completes the proposals. Both threads sleep
 * without a timeout while nothing happens.
 *
 * <p><b>Reads</b> wait outside of this package ({@code ReadConsistencyBatcher}): one request is in
 * progress at a time, and the next one serves all reads that have arrived since.
 *
 * <p><b>Bounds.</b> {@link io.discovery.server.consensus.RaftInputQueue} holds as many proposals as
 * the core accepts; further proposals are refused at once.
 *
 * <p>Deliberately absent: the meaning of entries. It is defined by the {@link
 * io.discovery.server.consensus.StateMachine}.
 */
@NullMarked
package io.discovery.server.consensus;

import org.jspecify.annotations.NullMarked;
