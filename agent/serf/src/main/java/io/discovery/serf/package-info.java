/**
 * This agent as a member of its datacenter: the sockets, threads and files around {@link
 * io.discovery.gossip.GossipCore}.
 *
 * <p>Begin reading with {@link io.discovery.serf.Gossip} and {@code GossipThread}. Any host that
 * reaches the port can send anything at any rate, and requests of the agent's clients must not wait
 * for it. So one thread does everything from the sockets to the core, and reads only what it can
 * process. Further packets wait in the bounded queues of the operating system and are dropped when
 * these are full, as the protocol expects. No operation on that thread blocks: names are looked up
 * and files are written on other threads.
 *
 * <p>Other threads read the members as one immutable list, which is replaced after each change.
 * They send inputs to the core through a bounded queue. Each stream has a deadline and a limit of
 * the bytes that it may buffer, and is closed when too many newer ones are open.
 */
@NullMarked
package io.discovery.serf;

import org.jspecify.annotations.NullMarked;
