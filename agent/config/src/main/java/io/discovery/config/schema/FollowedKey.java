package io.discovery.config.schema;

import java.util.function.Function;

/**
 * A key of the top level that is read again whenever a file changes.
 *
 * @param follower creates what determines the value of the key from all files
 * @param forServers whether its value is {@link Entries} that client agents ignore
 */
public record FollowedKey<V>(
    String name, Function<ConfigSchema, FileFollower<V>> follower, boolean forServers) {}
