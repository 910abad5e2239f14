/**
 * What endpoints and features know of their agent: {@link io.discovery.api.parts.AgentParts}, and
 * {@link io.discovery.api.parts.Feature}, by which a feature joins it.
 */
@NullMarked
package io.discovery.api.parts;

import org.jspecify.annotations.NullMarked;
