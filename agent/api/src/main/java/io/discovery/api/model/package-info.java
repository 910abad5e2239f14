/**
 * The JSON of the API as records, which the server, the command, the import and filters share.
 * Names, order, and the choice between {@code null}, {@code []} and a missing member are those of
 * Consul 1.8; {@link io.discovery.api.json.Json} says how a record becomes JSON.
 */
@NullMarked
package io.discovery.api.model;

import org.jspecify.annotations.NullMarked;
