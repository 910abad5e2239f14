/**
 * Access to the operating system: sockets and limits in {@code /proc}, signals, name resolution,
 * trusted files, and notifications to the service manager.
 *
 * <p><b>Module.</b> The packages of {@code platform} are this one, {@code tls}, {@code log} and
 * {@code metrics}. They have no common entry point: begin with the class that is named after the
 * facility.
 */
@NullMarked
package io.discovery.agent.host;

import org.jspecify.annotations.NullMarked;
