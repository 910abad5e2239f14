/**
 * Decides who may read and write what. A deterministic core: it has no clock, thread or socket.
 *
 * <p>A connection proves a {@link io.discovery.access.Caller}, and a request may add a token.
 * Servers resolve tokens and certificates to an {@link io.discovery.access.Identity} ({@link
 * io.discovery.access.IdentityResolver}); client agents ask a server for it. {@link
 * io.discovery.access.Grants} combines these into the {@link io.discovery.access.Permissions} of
 * one request: begin reading there. An operation states its {@link
 * io.discovery.access.Requirement}; {@link io.discovery.access.CommandRequirements} does so for
 * every write, whichever port it came from. A read is answered from the part of the state that
 * {@link io.discovery.access.Visibility} leaves.
 *
 * <p>A client agent tells the server whose request it forwards. The server cannot verify that, so
 * the statement can only reduce what the agent itself may do.
 */
@NullMarked
package io.discovery.access;

import org.jspecify.annotations.NullMarked;
