/**
 * Questions to the timeline: its routes and its verb. Begin with {@code TimelineEndpoints}. Each
 * answer is computed while the events are read, so its memory does not depend on their number.
 *
 * <p>An event that recurs within ten minutes gets three lines: the first one, the last one, and one
 * that counts those between. An output that differs in more than its numbers is another event, and
 * so is another key. If a check has more than five outputs at a time, or a writer more than five
 * keys, the others share three lines.
 *
 * <p>Availability is rounded down to three decimals, and each step of its plot shows the worst
 * known moment. The time before a gap is unknown if it lacks log entries, and the service has no
 * event since the previous such gap.
 */
@NullMarked
package io.discovery.timeline.query;

import org.jspecify.annotations.NullMarked;
