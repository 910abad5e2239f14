/**
 * What the leader does for the catalog by itself: it ends sessions that were not renewed, keeps the
 * nodes of agents consistent with the members of the datacenter, and discards abandoned restores.
 *
 * <p>Begin reading with {@link io.discovery.catalog.leader.SessionTimers}, then {@link
 * io.discovery.catalog.leader.Reconciliation}.
 *
 * <p><b>Sessions.</b> A session ends when its client has not renewed it in time. If every renewal
 * were written to the log, each client would cause a write every few seconds. If every server
 * measured the time by itself, the servers would differ. So renewals exist only in the memory of
 * the leader. {@link io.discovery.catalog.leader.SessionTimers} receives the sessions, the renewals
 * and the time, and returns the sessions to end; only the end is written to the log. A new leader
 * gives every session its full time, so a change of leader makes a session last longer and never
 * shorter. A session gets twice the time that its client requests, as in Consul: the second half is
 * for messages in transit.
 *
 * <p><b>Invariants.</b> Once a session has been returned to be ended, no renewal is acknowledged
 * until the end is decided. The command that ends it contains the index of the first entry of the
 * term, so it has no effect under a later leader, whose timers start anew. It also contains the
 * create index of the session, so it never ends a session that a restore has created under the same
 * id. A session ends no earlier than its full time after the last acknowledged renewal, provided
 * that the server has confirmed its leadership before it acknowledges: any later leader has started
 * after that.
 *
 * <p><b>Nodes.</b> {@link io.discovery.catalog.leader.Reconciliation} makes the catalog agree with
 * the members of the datacenter. An agent writes its own node's data, services and checks. The
 * leader writes only whether the node exists, and the check for the health of its agent. So the two
 * never overwrite each other. Each step compares the present state with the desired one, and no
 * command depends on the result of an earlier one. So the next step repairs whatever was lost, late
 * or restored.
 *
 * <p><b>Health.</b> {@link io.discovery.catalog.leader.HealthTrust} decides what that check says
 * when gossip and the agents' calls to the servers disagree.
 *
 * <p><b>Restores.</b> {@link io.discovery.catalog.leader.AbandonedRestore} makes the servers
 * discard a restore that its client does not continue.
 *
 * <p><b>Deliberately absent:</b> clocks and timers. The caller passes in the time, in nanoseconds
 * of one server's monotonic clock, and calls again at the time that was requested.
 */
@NullMarked
package io.discovery.catalog.leader;

import org.jspecify.annotations.NullMarked;
