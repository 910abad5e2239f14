/**
 * The part of a server that answers client agents, which have no log ({@code io.discovery.client}).
 * Begin with {@link io.discovery.backend.clientrpc.ClientRpcHandler}.
 *
 * <p><b>Topics.</b> A client agent does not read the whole catalog; it follows topics ({@code
 * io.discovery.backend.topics}). {@code LocalPolls} answers its polls, on a thread of its own.
 *
 * <p><b>Other requests.</b> All other HTTP requests to a client agent are answered by this server's
 * own API, as if the clients had sent them to this server.
 *
 * <p><b>Bounds.</b> The following are limited: calls in progress, per connection and in total; the
 * size of the encoded topics; the number of long responses that are not fetched, and the time for
 * which they are kept.
 */
@NullMarked
package io.discovery.backend.clientrpc;

import org.jspecify.annotations.NullMarked;
