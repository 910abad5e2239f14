/**
 * Access to the operating system: sockets and limits in {@code /proc}, signals, name resolution,
 * trusted files, and notifications to the service manager.
 *
 * <p>There is no common entry point: begin with the class that is named after the facility.
 */
@NullMarked
package io.discovery.os;

import org.jspecify.annotations.NullMarked;
