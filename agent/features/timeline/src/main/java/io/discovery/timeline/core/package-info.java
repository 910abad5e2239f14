/**
 * The events of the timeline, and the decisions about them. Deterministic. Begin with {@link
 * io.discovery.timeline.core.Event}.
 */
@NullMarked
package io.discovery.timeline.core;

import org.jspecify.annotations.NullMarked;
