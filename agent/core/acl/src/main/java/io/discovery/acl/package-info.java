/**
 * Decides who may read and write what. A deterministic core: it has no clock, thread or socket.
 *
 * <p>A connection proves a {@link io.discovery.acl.Caller}, and a request may add a token. Servers
 * resolve tokens and certificates to an {@link io.discovery.acl.Identity} ({@link
 * io.discovery.acl.IdentityResolver}); client agents ask a server for it. {@link
 * io.discovery.acl.Grants} combines these into the {@link io.discovery.acl.Permissions} of one
 * request: begin reading there. An operation states its {@link io.discovery.acl.Requirement};
 * {@link io.discovery.acl.CommandRequirements} does so for every write, whichever port it came
 * from. A read is answered from the part of the state that {@link io.discovery.acl.Visibility}
 * leaves.
 *
 * <p>A client agent tells the server whose request it forwards. The server cannot verify that, so
 * the statement can only reduce what the agent itself may do.
 */
@NullMarked
package io.discovery.acl;

import org.jspecify.annotations.NullMarked;
