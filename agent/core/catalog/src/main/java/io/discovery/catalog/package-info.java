/**
 * The catalog: the replicated state of the cluster, which consists of nodes, services, checks, keys
 * and values, sessions and locks.
 *
 * <p>Begin reading with {@link io.discovery.catalog.Command}, which lists all changes, and {@link
 * io.discovery.catalog.apply.Apply}, which defines their effects. {@link
 * io.discovery.catalog.Snapshot} is the state itself.
 *
 * <p><b>Packages,</b> each of which uses only those before it: {@code values}; the states {@code
 * kv}, {@code sessions}, {@code registry}, {@code acl}, {@code queries} and {@code expected}; this
 * one, with the snapshot and the commands; {@code codec}; {@code change}; {@code apply}. {@code
 * health}, {@code leader} and {@code mirror} only read a snapshot.
 *
 * <p><b>Parts.</b> A feature with replicated state implements {@link io.discovery.catalog.Part}.
 * Prepared queries and expected instances belong to the core, because every agent answers DNS and
 * health queries from them.
 *
 * <p><b>Design.</b> The catalog is a pure function of the log. {@link
 * io.discovery.catalog.apply.Apply} takes an immutable {@link io.discovery.catalog.Snapshot}, an
 * index, the cluster time and a {@link io.discovery.catalog.Command}, and returns the next snapshot
 * and the topics that changed. It uses no clock, no randomness and no I/O, so two servers that have
 * applied the same log have equal snapshots.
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
