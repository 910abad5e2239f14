/**
 * The DNS server: its sockets and threads. The content of responses is decided by {@code
 * io.discovery.dns}.
 *
 * <p>Begin reading with {@link io.discovery.agent.dns.DnsServer}.
 *
 * <p><b>UDP.</b> Every name lookup of a host goes through this server, so latency counts. Each
 * address has one thread that blocks in receive and answers immediately. Measurements against
 * selectors and io_uring showed that this is the fastest way in the JVM. A response takes about a
 * microsecond, so a second thread would only cause contention.
 *
 * <p><b>TCP</b> is rare: clients use it for responses that are too long for a datagram. Vert.x
 * handles these connections. A client cannot hold a connection or memory without sending queries
 * and reading responses.
 *
 * <p><b>Client agents</b> have no complete catalog. The first query for a name waits until the name
 * has been fetched from a server, without blocking other queries ({@code DeferredQueries}).
 *
 * <p><b>Recursors</b> answer for other names ({@code Forwarder}), and resolve the host names that
 * nodes and services have as addresses ({@code ExternalNames}).
 *
 * <p><b>Secondary name servers</b> are served by {@code ZoneTransfers}, if they are configured.
 *
 * <p><b>Threads.</b> Each thread has its own {@link io.discovery.dns.DnsResponder}. Each query
 * reads the published registry once.
 */
@NullMarked
package io.discovery.agent.dns;

import org.jspecify.annotations.NullMarked;
