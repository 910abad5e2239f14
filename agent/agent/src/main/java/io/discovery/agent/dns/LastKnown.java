package io.discovery.agent.dns;

import io.discovery.acl.Permissions;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What an agent knew of its datacenter when it last had a leader.
 *
 * @param views returns the view of a topic, or null
 * @param permissions what DNS could read then
 * @param confirmedMillis when that was, ms since the epoch
 */
public record LastKnown(
    Function<Topic.Subscribable, @Nullable Snapshot> views,
    Permissions permissions,
    long confirmedMillis) {}
