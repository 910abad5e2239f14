/**
 * Failure detection and dissemination with SWIM: the members themselves find out which of them are
 * alive, without a master. The cost for each member does not grow with their number.
 *
 * <p>Begin reading with {@link io.discovery.gossip.swim.Swim}, then {@code MemberUpdates} and
 * {@link io.discovery.gossip.swim.SwimRules}, which contains the decisions on which a correct
 * member list depends. {@link io.discovery.gossip.swim.MembershipDelegate} is the interface to the
 * layer above.
 *
 * <p><b>Protocol.</b> Each member probes one other member per interval ({@code Prober}). If no
 * answer comes, other members probe it as well ({@code ProbeAttempt}, {@code IndirectProbes}). A
 * member that no prober reaches is suspected and has some time to refute that ({@code Suspicion}).
 * Updates are added to packets that are sent anyway ({@code Dissemination}). {@code MemberUpdates}
 * decides which updates apply: a member's incarnation, which only the member itself raises, orders
 * them. Now and then two members exchange their complete state ({@code PushPull}); a member joins a
 * pool in the same way.
 *
 * <p><b>Sources.</b> Das, Gupta and Motivala, "SWIM: Scalable Weakly-consistent Infection-style
 * Process Group Membership Protocol" (DSN 2002); Dadgar, Phillips and Currey, "Lifeguard: Local
 * Health Awareness for More Accurate Failure Detection" (DSN-W 2018); and the behaviour of
 * memberlist, HashiCorp's implementation. Pools may contain members of both implementations, so
 * where the papers leave something open, this package does what memberlist does.
 *
 * <p><b>Departures</b> from these sources. All of them are compatible: to another member they look
 * like normal behaviour with good timing.
 *
 * <ol>
 *   <li>The clock of the protocol stops while the process is paused ({@code PauseDetector}).
 *   <li>A member that is considered dead is informed of it wherever it appears: with the answer to
 *       its own probe, and when another member reports it alive ({@code StaleUpdateReplies}). So an
 *       old update revives no dead member, not even for a moment.
 *   <li>A member that is accused of a failure which it has already refuted sends the refutation to
 *       the accuser again.
 *   <li>A suspicion that too few members confirm ends with one more probe.
 *   <li>After a broken connection or a name conflict the affected member is probed at once, and is
 *       considered dead after 1.5 seconds if no member reaches it ({@code UnscheduledProbes}).
 *   <li>A rebuilt host gets the name of its dead predecessor as soon as that is detected as dead
 *       ({@code NameConflicts}).
 *   <li>A live member gets a new address only if it no longer answers at the old one ({@code
 *       AddressChanges}). A copy of its disk refutes nothing ({@code OriginalMachine}).
 *   <li>A member that joins a pool does not send the pool its own members again.
 *   <li>Without updates no gossip packets are sent.
 *   <li>Members that have never answered this one may be invented by an attacker. If there are many
 *       of them, half of all probes and gossip go to other members, and a joining member must
 *       answer before it is added ({@code PendingJoins}).
 * </ol>
 *
 * <p><b>Bounds.</b> Members, queued updates, probes for other members, connections, name conflicts
 * and removed names each have a named constant. Packets are filled exactly to the limit.
 */
@NullMarked
package io.discovery.gossip.swim;

import org.jspecify.annotations.NullMarked;
