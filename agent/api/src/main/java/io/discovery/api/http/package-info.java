/**
 * The means with which an endpoint is written. {@link io.discovery.api.http.Endpoints} add rows to
 * {@link io.discovery.api.http.Routes}; a handler gets an {@link
 * io.discovery.api.http.HttpExchange}, checks permissions with it, and answers with a record or
 * throws an {@link io.discovery.api.http.HttpProblem}.
 */
@NullMarked
package io.discovery.api.http;

import org.jspecify.annotations.NullMarked;
