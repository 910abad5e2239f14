/**
 * Questions to the timeline: its routes and its verb. Begin with {@code TimelineEndpoints}. Each
 * answer is computed while the events are read, so its memory does not depend on their number.
 */
@NullMarked
package io.discovery.timeline.query;

import org.jspecify.annotations.NullMarked;
