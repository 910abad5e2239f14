package io.discovery.config.schema;

import java.util.function.Function;

/**
 * A key of the top level that is read again whenever a file changes.
 *
 * @param kind creates what reads and combines its declarations
 * @param forServers whether its value is {@link Entries} that client agents ignore
 */
public record FollowedKey<V>(
    String name, Function<ConfigSchema, DeclarationKind<?, V>> kind, boolean forServers) {}
