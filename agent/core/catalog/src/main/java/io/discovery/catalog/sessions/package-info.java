/**
 * Sessions, and the locks that they hold on keys.
 *
 * <p>Begin reading with {@link io.discovery.catalog.sessions.Session}, then {@link
 * io.discovery.catalog.change.SessionChange}, which ends a session with its node or checks and
 * releases its keys. {@link io.discovery.catalog.change.Locking} acquires and releases locks, and
 * {@link io.discovery.catalog.sessions.LockDelays} keeps a key unavailable after its session has
 * ended. Renewals are not replicated; they are in {@link
 * io.discovery.catalog.leader.SessionTimers}.
 */
@NullMarked
package io.discovery.catalog.sessions;

import org.jspecify.annotations.NullMarked;
