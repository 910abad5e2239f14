/**
 * Chooses the source of an answer about the agent's own datacenter. An answer is current, or the
 * last known one with its age, or a failure. A silent source never makes it empty.
 *
 * <p>Begin reading with {@link io.discovery.federation.source.SourceChoice}. Its rules are the
 * first table of docs/operate/faults.md.
 *
 * <p><b>Not in this package:</b> calls, files and clocks. {@code RemoteCatalog} feeds the core on a
 * client agent, {@code ReplicaSources} on a server, and {@code StoredAnswers} reads the disk. Times
 * are nanoseconds of a monotonic clock, unless their name says otherwise.
 */
@NullMarked
package io.discovery.federation.source;

import org.jspecify.annotations.NullMarked;
