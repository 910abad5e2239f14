/**
 * A simulated disk that loses unsynced data, tears writes, flips bits, fills up and fails syncs.
 *
 * <p>It implements the log's interface {@link io.discovery.raft.log.Disk} with the weakest
 * guarantees that the contract permits. Every file has two contents: the one that processes read,
 * and the durable one. The changes between them were not synced. At a power loss, each sector of
 * these changes is kept or lost. Of the changes to file names, either all up to some point are kept
 * or any subset. The process can end at every effect.
 *
 * <p>After a failed sync the pages count as clean, as in Linux (Rebello et al., "Can Applications
 * Recover from fsync Failures?", ATC 2020): they can be read until the power is lost, and no later
 * sync writes them.
 *
 * <p>Not in this package: the duration of an effect, which the caller simulates.
 */
@NullMarked
package io.discovery.simulator.disk;

import org.jspecify.annotations.NullMarked;
