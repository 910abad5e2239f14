/**
 * Membership of a pool: which members are alive, which have left or failed, and the events and
 * queries that all members receive.
 *
 * <p>Begin reading with {@link io.discovery.gossip.GossipCore}, then {@code SerfLayer}. {@link
 * io.discovery.gossip.GossipCore} is one member as a plain state machine. Its caller passes one
 * {@link io.discovery.gossip.Input} and the time, and gets one {@link io.discovery.gossip.Output}.
 * The core has no thread, clock, random source, socket or file, so the tests run whole pools in one
 * thread on virtual time.
 *
 * <p><b>Two layers.</b> {@link io.discovery.gossip.swim} detects failures and spreads updates. This
 * package adds what the Serf protocol defines above it: the difference between a member that left
 * and one that failed ({@code MemberIntents}, {@code GracefulLeave}), tags, events that each member
 * reports once ({@code UserEvents}), queries to all members ({@code PendingQueries}, {@code
 * QueryHandler}), encryption keys ({@code KeyManager}), network coordinates ({@link
 * io.discovery.gossip.coordinate}), and the retries and removal of failed members ({@code Reaper}).
 * {@code SerfLayer} connects them. Lamport clocks order what happens, one each for members, events
 * and queries. {@code ClockBound} limits how far another member can advance them.
 *
 * <p><b>Name conflicts.</b> A name belongs to the first live member that uses it. Agents of
 * discovery have the tag {@link io.discovery.gossip.Member#ID}, which distinguishes two machines of
 * the same name: a new machine replaces a dead one at once, and two live ones are both reported. If
 * one of the two has no such tag, Serf's rule applies: all members are queried, and the machine
 * that fewer members know has to stop ({@code NameConflictVote}).
 *
 * <p><b>Bounds.</b> Everything that other members can make this member store has a named constant
 * as its bound: members, intents of unknown members, remembered events and queries, and pending
 * answers.
 *
 * <p>{@link io.discovery.gossip.wire} encodes the messages. This package uses only their encoded
 * size, to fill packets.
 */
@NullMarked
package io.discovery.gossip;

import org.jspecify.annotations.NullMarked;
