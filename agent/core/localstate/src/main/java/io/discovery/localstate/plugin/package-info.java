/**
 * Performance data in the output of Nagios plugins.
 *
 * <p>A plugin prints performance data for programs after a {@code |}, in the form {@code
 * 'label'=value[unit];...}. It is parsed only when a client requests it. Invalid parts are ignored,
 * because many plugins deviate from the format, and a missing measurement does not make the check
 * result less reliable.
 *
 * <p>Source: the Monitoring Plugins Development Guidelines, "Performance data".
 */
@NullMarked
package io.discovery.localstate.plugin;

import org.jspecify.annotations.NullMarked;
