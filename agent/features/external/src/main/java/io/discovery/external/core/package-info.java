/**
 * Decides which machine runs the checks of an external service, and what that machine reports.
 * Deterministic: events and time go in, commands come out.
 *
 * <p>Begin reading with {@link io.discovery.external.core.ExternalScheduler}, which runs on the
 * leader. Each machine reads its {@link io.discovery.external.core.ExternalAssignments} from the
 * catalog ({@link io.discovery.external.part}) and runs them in {@link
 * io.discovery.external.core.ExternalChecks}.
 */
@NullMarked
package io.discovery.external.core;

import org.jspecify.annotations.NullMarked;
