/**
 * The catalog as the agent's API uses it: the published state, commands and watches. Begin with
 * {@link io.discovery.backend.CatalogAccess}.
 *
 * <p>The packages below this one are shared by servers and client agents: {@code forwarding} has
 * the requests between them, {@code clientrpc} answers them, {@code access} authorizes them, and
 * {@code sessions} renews and ends sessions.
 */
@NullMarked
package io.discovery.backend;

import org.jspecify.annotations.NullMarked;
