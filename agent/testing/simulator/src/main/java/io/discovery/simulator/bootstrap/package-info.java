/**
 * Simulations in which machines form a cluster while faults occur.
 *
 * <p>Begin reading with {@code BootstrapRun}, which is one run, and {@code BootstrapChecker}, which
 * has the invariants.
 *
 * <p><b>A run.</b> One to seven machines start within seconds, minutes or half an hour. Each
 * expects more than half of them. In most runs, the network connects only overlapping groups at
 * first. Each {@code PeerMachine} runs server processes one after the other. A {@code PeerProcess}
 * contains the product's core ({@link io.discovery.raft.bootstrap.Bootstrap}) and its file on a
 * simulated disk. {@code BootstrapFaults} kills processes, cuts power and connections, loses,
 * duplicates and delays messages, fills disks, delivers old queries again and wipes machines. After
 * the last fault, all servers must belong to one cluster within three minutes, and again after a
 * power loss of all machines. In some runs an operator then gives the cluster up and recovers it on
 * one machine, and the other machines return ({@code Rebuilding}).
 *
 * <p><b>Invariants</b>, checked at every effect and across restarts:
 *
 * <ul>
 *   <li>A server sends only durable information, and finds it again at every start.
 *   <li>A server that refused a plan never accepts it. It releases an accepted plan only if another
 *       server has refused it.
 *   <li>A cluster is formed when all its members have accepted the plan. All of them start with the
 *       same members, and no two clusters have a server in common. There is only one cluster if no
 *       server loses an accepted plan.
 *   <li>A server belongs to one cluster for ever, and joins only clusters that were formed.
 *   <li>A server that learns that its cluster was recovered on another server stops taking part; at
 *       the end, all have learned it.
 *   <li>A server that needs an operator reports it.
 * </ul>
 *
 * <p><b>Legitimate losses.</b> If a machine is wiped after it has accepted a plan, the other
 * members may wait for ever, but must report what they wait for. A new server on that machine may
 * take part in forming a second cluster, because no protocol can preserve a decision that was
 * deleted. No server id is in two clusters even then.
 *
 * <p><b>Planted bugs.</b> A test plants bugs with {@link
 * io.discovery.simulator.bootstrap.BootstrapBugSeams}; the simulation must detect each.
 *
 * <p><b>Not in this package:</b> Raft, which starts when the cluster was formed, and how a cluster
 * adds a server.
 */
@NullMarked
package io.discovery.simulator.bootstrap;

import org.jspecify.annotations.NullMarked;
