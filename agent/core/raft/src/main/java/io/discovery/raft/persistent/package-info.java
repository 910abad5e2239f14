/**
 * The persistent state of a server (figure 2 of the paper), as immutable values that the core and
 * the log on disk exchange.
 *
 * <p>Begin reading with {@link io.discovery.raft.persistent.Entry} and {@link
 * io.discovery.raft.persistent.HardState}. A {@link io.discovery.raft.persistent.Configuration} is
 * the content of an entry that changes the members. The core requests a write with {@link
 * io.discovery.raft.persistent.Persist}, and starts from a {@link
 * io.discovery.raft.persistent.RestoredState}.
 */
@NullMarked
package io.discovery.raft.persistent;

import org.jspecify.annotations.NullMarked;
