/**
 * Prepared queries.
 *
 * <p>Begin reading with {@link io.discovery.catalog.queries.PreparedQuery}, then {@link
 * io.discovery.catalog.queries.QuerySelection}, which selects its instances. {@link
 * io.discovery.catalog.queries.QueryState} resolves a name to a query. {@link
 * io.discovery.catalog.change.QueryChange} applies the {@link io.discovery.catalog.QueryCommands},
 * and deletes a query when its session ends.
 */
@NullMarked
package io.discovery.catalog.queries;

import org.jspecify.annotations.NullMarked;
