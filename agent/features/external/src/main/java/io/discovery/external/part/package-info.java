/**
 * Services on machines without an agent: their declarations, and who runs their checks.
 *
 * <p>Begin reading with {@link io.discovery.external.part.ExternalState}. {@link
 * io.discovery.external.part.ExternalChange} applies the {@link
 * io.discovery.external.part.ExternalCommands}. {@link io.discovery.external.part.ExternalEntries}
 * writes the instances to the registry, and keeps other commands from changing them.
 */
@NullMarked
package io.discovery.external.part;

import org.jspecify.annotations.NullMarked;
