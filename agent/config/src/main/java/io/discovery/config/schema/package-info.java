/**
 * How configuration keys are declared and read; it knows no key that has an effect. Begin reading
 * with {@link io.discovery.config.schema.ConfigSection}, in which a part of the agent declares its
 * keys. A {@link io.discovery.config.schema.ConfigSchema} is the sum of all sections.
 *
 * <p>A {@link io.discovery.config.schema.ConfigKey} is read at the start, from all files and
 * options, into {@link io.discovery.config.schema.ConfigValues}. A {@link
 * io.discovery.config.schema.FollowedKey} is read again whenever a file changes, like a definition,
 * by {@link io.discovery.config.schema.FollowedFiles}; a mistake in it never stops a start.
 */
@NullMarked
package io.discovery.config.schema;

import org.jspecify.annotations.NullMarked;
