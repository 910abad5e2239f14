/**
 * Subscriptions to topics: the calls and timers around the polls of {@code
 * io.discovery.federation}. {@link io.discovery.backend.topics.TopicFollower} sends polls, and
 * {@link io.discovery.backend.topics.HeldPoll} answers them, within a datacenter and between
 * datacenters.
 *
 * <p>A poll is an ordinary call that may take minutes, so a server needs no queue for a subscriber:
 * a slow one calls later and gets the newest content. A content is extracted from the published
 * snapshot and encoded once for all subscribers ({@link
 * io.discovery.backend.topics.CatalogTopics}). Neither the consensus thread nor an event loop does
 * this work.
 *
 * <p>Released versions encode the polls within a datacenter differently ({@link
 * io.discovery.backend.topics.FollowCodec}).
 */
@NullMarked
package io.discovery.backend.topics;

import org.jspecify.annotations.NullMarked;
