/**
 * The effects of the commands of the core.
 *
 * <p>A part that changes nodes or services does so through {@link
 * io.discovery.catalog.change.CascadingChange}, which also ends the sessions and queries that
 * depend on them.
 */
@NullMarked
package io.discovery.catalog.change;

import org.jspecify.annotations.NullMarked;
