/**
 * Decides what the leader writes so that the catalog follows that of a Consul cluster. Begin
 * reading with {@link io.discovery.catalog.mirror.Mirror}.
 *
 * <p><b>Ownership.</b> The mirror changes only entries with a marker ({@link
 * io.discovery.catalog.registry.Mirrored}), and creates only entries that do not exist. An agent
 * leaves the marked services of its node alone until it declares them; then it replaces them and
 * removes the marker. Every write of the mirror is a transaction that fails if the entry has
 * changed, so neither a race with an agent nor a late command of an earlier leader overwrites
 * anything.
 *
 * <p><b>State.</b> Each step compares the catalog with Consul's. Only the time since a node has
 * left Consul is in the leader's memory; under a new leader that wait begins again.
 */
@NullMarked
package io.discovery.catalog.mirror;

import org.jspecify.annotations.NullMarked;
