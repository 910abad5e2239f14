/**
 * Retries of requests that only the leader can carry out.
 *
 * <p>A client sends a request to any server and need not know the leader. The server tries to
 * append it itself, or forwards it to the leader, for as long as an election takes; so clients do
 * not notice elections. {@link io.discovery.raft.retry.RetryPolicy} decides whether and when
 * another attempt follows.
 *
 * <p>Only an attempt that certainly had no effect is repeated ({@link
 * io.discovery.raft.retry.AttemptResult}). A repetition of any other could carry out a request
 * twice, or report the failure of a compare-and-set that has succeeded.
 *
 * <p><b>Invariants.</b> A request takes effect at most once, however many attempts there were. A
 * client never gets the answer that a request had no effect when it may have had one.
 *
 * <p><b>Deliberately absent:</b> sockets, threads and clocks, which the forwarding server provides;
 * and request ids by which a leader could detect a repetition, because those would have to be in
 * the log.
 */
@NullMarked
package io.discovery.raft.retry;

import org.jspecify.annotations.NullMarked;
