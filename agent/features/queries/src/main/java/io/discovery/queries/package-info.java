/**
 * Prepared queries: their definitions in files and over HTTP, and their execution with failover to
 * other datacenters. Begin reading with {@link io.discovery.queries.QueriesFeature}. The catalog
 * stores and selects; the DNS core answers the same queries by name.
 */
@NullMarked
package io.discovery.queries;

import org.jspecify.annotations.NullMarked;
