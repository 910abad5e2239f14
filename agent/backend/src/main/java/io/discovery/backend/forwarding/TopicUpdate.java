package io.discovery.backend.forwarding;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link TopicRequest}.
 *
 * @param cluster cluster from which the content is
 * @param index index up to which the content is valid
 * @param mark version of the content
 * @param content a stream of {@link io.discovery.catalog.StateStream} with the data of the topic;
 *     null if the client's content is still valid
 */
public record TopicUpdate(
    @Nullable UUID cluster, long index, long mark, @Nullable ResponsePart content) {}
