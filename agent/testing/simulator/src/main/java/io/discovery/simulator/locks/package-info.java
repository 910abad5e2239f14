/**
 * Clients that compete for locks, and the checks of locks and sessions.
 *
 * <p>Begin reading with {@link io.discovery.simulator.locks.LockClient}.
 *
 * <p><b>Purpose.</b> A session holds a lock, and a client must renew the session; a crashed client
 * does not. Three parties must follow the rules: the client, which can be certain of its lock only
 * for a limited time; the leader, whose timers end sessions; and the replicated state, which
 * decides which session holds a key. {@link io.discovery.simulator.locks.LockChecker} observes all
 * three and reports a violation at once:
 *
 * <ul>
 *   <li>No two clients can be certain of the same lock at the same time, whether a session ends by
 *       timeout, with its node or by a restore.
 *   <li>If a session loses a key without releasing it, no other session can acquire the key during
 *       the full lock delay, in cluster time.
 *   <li>Each new holder of a key has a higher lock index than all earlier ones, as long as the key
 *       exists.
 *   <li>A session that was renewed in time does not expire, under this leader or the next.
 *   <li>A session that is not renewed expires and releases its keys; {@code SimulationRun} waits
 *       for that at the end.
 * </ul>
 *
 * <p><b>Not in this package:</b> servers, which are behind {@link
 * io.discovery.simulator.locks.LockConnection}.
 */
@NullMarked
package io.discovery.simulator.locks;

import org.jspecify.annotations.NullMarked;
