/**
 * Writes records as JSON and reads them, with the conventions of Go's {@code encoding/json}, which
 * Consul's clients expect. Begin reading with {@link io.discovery.api.json.Json}.
 *
 * <p>It uses Jackson's streaming API. ARCHITECTURE.md says why not a general mapper.
 */
@NullMarked
package io.discovery.api.json;

import org.jspecify.annotations.NullMarked;
