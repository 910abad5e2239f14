/** The OpenAPI description and the examples of the API, with real agents. */
@NullMarked
package io.discovery.acceptance.openapi;

import org.jspecify.annotations.NullMarked;
