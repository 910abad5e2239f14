/**
 * The catalog: the replicated state of the cluster, which consists of nodes, services, checks, keys
 * and values, sessions and locks.
 *
 * <p>Begin reading with {@link io.discovery.catalog.Command}, which lists all changes, and {@link
 * io.discovery.catalog.Apply}, which defines their effects. {@link io.discovery.catalog.Snapshot}
 * is the state itself.
 *
 * <p><b>Packages.</b> Each part of the snapshot has a package of the same name with its state, its
 * changes and its codec: {@code registry}, {@code kv}, {@code sessions}, {@code acl}, {@code git},
 * {@code alerts}, {@code queries}, {@code rolling} and {@code external}. {@code health} says what
 * the state means for a service. This package has what concerns all of them: the dispatch of
 * commands, topics, transactions, restores and the size of the state. All commands are here, too,
 * because the records of a sealed interface must be in its package. Changes and codecs of the parts
 * are public only for this module.
 *
 * <p><b>Design.</b> The catalog is a pure function of the log. {@link io.discovery.catalog.Apply}
 * takes an immutable {@link io.discovery.catalog.Snapshot}, an index, the cluster time and a {@link
 * io.discovery.catalog.Command}, and returns the next snapshot and the topics that changed. It uses
 * no clock, no randomness and no I/O, so two servers that have applied the same log have equal
 * snapshots.
 *
 * <p><b>Reads.</b> Readers share a snapshot without locks or copies, because it consists of
 * persistent collections. The index of a topic is {@code max(last change, deletion floor of its
 * kind)}. Both are part of the snapshot, so an index that a client has seen never decreases, not
 * even when the entry is deleted.
 *
 * <p><b>Deliberately absent:</b> sockets, JSON, and queues of watches. A watch is level-triggered:
 * it consists of a topic and the last index seen.
 */
@NullMarked
package io.discovery.catalog;

import org.jspecify.annotations.NullMarked;
