/**
 * Encodes the {@link io.discovery.gossip.message messages} of members in the formats of
 * memberlist's protocol 2 and Serf's protocol 5.
 *
 * <p>Begin reading with {@link io.discovery.gossip.wire.Packets} and {@link
 * io.discovery.gossip.wire.StreamMessageReader}. Any host that reaches the port can send anything,
 * and the same bytes must be readable for memberlist and Serf. So each length is compared with the
 * received bytes and with a named bound before memory is allocated for it; nested values are read
 * without recursion; and malformed input causes {@link io.discovery.gossip.wire.MalformedMessage}
 * and no other exception.
 *
 * <p>memberlist and Serf use the old specification of MessagePack, which has one type "raw" for
 * text and bytes. This package has its own reader and writer for the few formats that occur:
 * streams must be parsed while they arrive, packets are many and small, and the usual library
 * depends on {@code sun.misc.Unsafe}, which Java is going to remove. The tests compare with that
 * library.
 */
@NullMarked
package io.discovery.gossip.wire;

import org.jspecify.annotations.NullMarked;
