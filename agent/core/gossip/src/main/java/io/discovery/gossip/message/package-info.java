/**
 * The messages of the protocol as plain data: {@link io.discovery.gossip.message.Message} in
 * packets, {@link io.discovery.gossip.message.StreamMessage} on streams, and in both the messages
 * of the Serf layer ({@link io.discovery.gossip.message.SerfMessage}). {@code
 * io.discovery.gossip.wire} encodes them.
 *
 * <p>Messages are immutable, arrays included, because several owners may share one.
 */
@NullMarked
package io.discovery.gossip.message;

import org.jspecify.annotations.NullMarked;
