/**
 * Runs the local state of this node: its services and checks, and their synchronization with the
 * catalog. Begin reading with {@link io.discovery.local.LocalLoop}, one event loop that owns the
 * state.
 *
 * <p>The loop passes time, results of checks, definitions, API calls and catalog entries to {@code
 * io.discovery.localstate.LocalState}, which makes all decisions, and executes its output. Readers
 * get the latest {@code LocalView} from a volatile field.
 *
 * <p>{@link io.discovery.local.RegistrationStore} stores registrations over the API. Each is one
 * line, which is written before the caller gets a response. The lines are ordinary definitions, so
 * an operator can read and correct them.
 *
 * <p><b>Not in this package:</b> the syntax of definitions, HTTP, and definition files.
 */
@NullMarked
package io.discovery.local;

import org.jspecify.annotations.NullMarked;
