/**
 * How an agent keeps nodes and services in memory that are not in its own log, and which other
 * datacenters are known. There is no gossip between datacenters and no primary one.
 *
 * <p>Begin reading with {@link io.discovery.federation.TopicCache}. It holds the topics that an
 * agent has read of one datacenter. A {@link io.discovery.federation.Poller} keeps a {@link
 * io.discovery.federation.Poll} in progress that names topics with their versions, and {@link
 * io.discovery.federation.Publisher} answers once one of them has changed, or after some time. A
 * server polls a server of the other datacenter. A client agent polls its own server, which answers
 * from its catalog or from its cache ({@link io.discovery.federation.Scope}).
 *
 * <p><b>No state at the publisher.</b> Any server can answer any poll, and a slow subscriber has no
 * queue: it polls later and gets the newest contents.
 *
 * <p><b>Age.</b> Each answer says, for each topic, until when its content was certainly current. It
 * counts from the arrival of the poll, and the subscriber adds that to the time at which it sent
 * the poll. So no clocks are compared, and a delay on the line makes the age too high, never too
 * low.
 *
 * <p>{@link io.discovery.federation.Directory} knows the datacenters and their servers, and decides
 * which addresses are dialed and admitted. {@link io.discovery.federation.ConnectionOrder} selects
 * the connection for a request, and decides whether the request may be repeated.
 *
 * <p><b>Not in this module:</b> sockets, threads and clocks ({@code io.discovery.backend.topics}
 * and {@code io.discovery.datacenters}). Times are nanoseconds of a monotonic clock.
 */
@NullMarked
package io.discovery.federation;

import org.jspecify.annotations.NullMarked;
