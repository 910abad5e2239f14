/**
 * The other datacenters of an agent: the threads, sockets and files around {@code
 * io.discovery.federation}.
 *
 * <p>Begin with {@link io.discovery.datacenters.ServerDatacenters}. It keeps connections to the
 * servers of other datacenters ({@code Dialer}, {@code DatacenterPolicy}), and a {@code
 * RemoteDatacenter} for each of them. A client agent has {@link
 * io.discovery.datacenters.ClientDatacenters} instead, and asks only its own servers. Both read
 * through a {@code FollowedCatalog}; the other end of it is {@code PollResponder}, or for a client
 * agent {@code PollRelay}.
 *
 * <p>{@code server} and {@code api} know this module only by the interfaces of {@code backend} that
 * it implements; the backends in {@code agent} create it.
 *
 * <p><b>Isolation.</b> Nothing here needs a leader or writes to the log. Contents are encoded and
 * decoded on the thread {@code datacenters}, which exists only if there is another datacenter. No
 * request waits for an unreachable datacenter: it fails at once.
 *
 * <p>A connection between two datacenters carries calls in both directions.
 */
@NullMarked
package io.discovery.datacenters;

import org.jspecify.annotations.NullMarked;
