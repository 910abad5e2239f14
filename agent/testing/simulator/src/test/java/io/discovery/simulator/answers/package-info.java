/**
 * A site from the checks of its services to the DNS answers of its agents, on virtual time. Begin
 * with {@code SiteRun}, which chooses the faults.
 *
 * <p><b>The product's own classes</b> are Raft and its log, the servers' handling of calls and
 * polls, access control, the reconciler, a client agent's calls, search, subscriptions and disk
 * copy, the local state with its anti-entropy, and the path of a DNS query. {@code ServerAgent} and
 * {@code ClientAgent} wire them.
 *
 * <p><b>Models</b> replace sockets ({@code Connection}), gossip ({@code GossipView}) and the event
 * loop of the local state ({@code LocalServices}). Bootstrap, autopilot, HTTP, other datacenters
 * and the delivery of risks are absent.
 *
 * <p><b>Rules of an answer</b> ({@code AnswerChecker}): it is no older than the agent states; old
 * data is a risk; the disk denies no name; a running agent does not begin to deny a name while an
 * instance has no fault of its own; after the faults, every answer is current.
 *
 * <p><b>Rules of the catalog</b> ({@code Truth}), under a stable leader: a healthy instance is
 * listed, also if gossip is blocked everywhere; a dead one is unlisted, or its machine is reported.
 */
@NullMarked
package io.discovery.simulator.answers;

import org.jspecify.annotations.NullMarked;
