/**
 * Services on machines without an agent: their declarations, and who runs their checks.
 *
 * <p>Begin reading with {@link io.discovery.catalog.external.ExternalState}. {@link
 * io.discovery.catalog.external.ExternalChange} applies the {@link
 * io.discovery.catalog.ExternalCommands}. {@link io.discovery.catalog.external.ExternalEntries}
 * writes the instances to the registry, and keeps other commands from changing them. The feature
 * {@code external} assigns and runs the checks.
 */
@NullMarked
package io.discovery.catalog.external;

import org.jspecify.annotations.NullMarked;
