/**
 * The requests of client agents to servers, except commands: forwarded HTTP requests, and topics
 * that a client agent follows. This package contains them as records, and encodes them as defined
 * in {@code rpc.proto}. {@code io.discovery.client} sends the requests, {@code
 * io.discovery.backend.clientrpc} answers them.
 *
 * <p>A request that only the agent of one node can answer names that node ({@link
 * io.discovery.backend.forwarding.ForwardedRequest#about}). Each agent answers such requests with a
 * {@link io.discovery.backend.forwarding.LocalAgentHandler}.
 *
 * <p>A response may be larger than one message, and larger than the memory that should be used for
 * it. It is therefore sent in parts, and each part is created when the client requests it ({@link
 * io.discovery.backend.forwarding.ResponsePart}). So a slow reader slows down the producer, and no
 * data accumulates between them.
 *
 * <p>{@link io.discovery.backend.forwarding.QueryFollower} follows a route by blocking queries.
 */
@NullMarked
package io.discovery.backend.forwarding;

import org.jspecify.annotations.NullMarked;
