/**
 * Runs the timers of sessions. {@link io.discovery.backend.sessions.SessionKeeper} passes time,
 * renewals and published states to {@link io.discovery.catalog.leader.SessionTimers}, and proposes
 * the expirations that it returns.
 *
 * <p>Clients renew sessions through {@link io.discovery.backend.sessions.Renewals}; {@link
 * io.discovery.backend.Leadership} tells whether this server is the leader. Both are asynchronous,
 * because they may need a request to another server.
 */
@NullMarked
package io.discovery.backend.sessions;

import org.jspecify.annotations.NullMarked;
