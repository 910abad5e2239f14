/** The timeline: what has happened in a datacenter. Begin with {@code TimelineFeature}. */
@NullMarked
package io.discovery.timeline;

import org.jspecify.annotations.NullMarked;
