/**
 * The log: one event per line, beginning with its subject and ending with the remedy. The agent
 * logs through {@link java.lang.System.Logger} and the JDK's own logging, which is always present
 * and loads quickly.
 */
@NullMarked
package io.discovery.telemetry.log;

import org.jspecify.annotations.NullMarked;
