package io.discovery.backend.forwarding;

import io.discovery.catalog.Topic;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A request for the content of a topic, answered once the content has changed.
 *
 * @param seen version of the content that the client has; 0 if it has none
 * @param cluster cluster from which that content is
 * @param atOnce whether to answer at once, even if nothing has changed
 */
public record TopicRequest(Topic topic, long seen, @Nullable UUID cluster, boolean atOnce) {}
