/**
 * Checks what clients observed: whether registers were linearizable, and locks exclusive.
 *
 * <p>Begin reading with {@link io.discovery.history.Operation}, then {@link
 * io.discovery.history.Linearizability}.
 *
 * <p><b>Design.</b> The checks do not depend on the servers. These may be simulated, with virtual
 * time, or real ones in a real network. All times are readings of one clock; with real servers it
 * is a monotonic clock that all clients share.
 *
 * <p><b>Registers.</b> An operation of a client has a call, a return and an answer. {@link
 * io.discovery.history.Linearizability} searches for an order in which a single register would have
 * given the same answers. Refused operations are not in the history at all: if one took effect
 * nevertheless, a client reads a value that was never written. An operation without an answer may
 * have taken effect or not.
 *
 * <p><b>Locks</b> are checked by the times at which clients could be certain to hold them: {@link
 * io.discovery.history.LockExclusivity}.
 *
 * <p><b>The promises</b> of the manual have their checker in {@link io.discovery.history.promises}.
 *
 * <p><b>Deliberately absent:</b> other objects than registers with compare-and-set and locks, and
 * weaker guarantees.
 */
@NullMarked
package io.discovery.history;

import org.jspecify.annotations.NullMarked;
