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
 * <p><b>Subscribers.</b>
 *
 * <ul>
 *   <li>A client agent polls its own datacenter with {@code POLL_LOCAL}, which {@code LocalPolls}
 *       holds for 270 s. Each poll has one topic, so that a change costs the same however many
 *       topics the agent follows.
 *   <li>A server polls another datacenter with {@code POLL}, and a client agent polls its server's
 *       copy in the same way. One poll has all topics. {@code PollResponder} holds it for 2 s, and
 *       each answer confirms the age.
 * </ul>
 *
 * <p><b>Differences.</b> A poll has a checksum of each content. If the server knows that content,
 * it sends only the changed records ({@code EncodedTopic}). The subscriber verifies the result, and
 * otherwise asks for the whole content. After a change of health, it decodes only those records.
 *
 * <p><b>Reverted servers.</b> If a subscriber has a later version than one that the leader confirms
 * after the arrival of the poll, all servers were reverted. {@code Publisher} then answers in
 * another epoch, as a new cluster would. Reverted servers also use indexes again. So a client agent
 * has a digest of each content compared after an outage, and when its server has started since the
 * content was current.
 *
 * <p>For client agents to keep new content, add a case to {@code TopicView}, and its field to
 * {@code datacenters.proto} and {@code PollCodec}.
 */
@NullMarked
package io.discovery.backend.topics;

import org.jspecify.annotations.NullMarked;
