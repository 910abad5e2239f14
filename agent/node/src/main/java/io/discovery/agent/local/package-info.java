/**
 * Runs the local state of this node: its services and checks, and their synchronization with the
 * catalog. Begin reading with {@link io.discovery.agent.local.LocalLoop}, one event loop that owns
 * the state.
 *
 * <p><b>Module.</b> This is the main package of {@code node}, which does the I/O for one machine:
 * {@code config} reads the configuration, {@code files} watches definition files, {@code checks}
 * runs checks, and {@code watches} runs the handlers of watches.
 *
 * <p>The loop passes time, results of checks, definitions, API calls and catalog entries to {@code
 * io.discovery.local.state.LocalState}, which makes all decisions, and executes its output. Readers
 * get the latest {@code LocalView} from a volatile field.
 *
 * <p>{@link io.discovery.agent.local.RegistrationStore} stores registrations over the API. Each is
 * one line, which is written before the caller gets a response. The lines are ordinary definitions,
 * so an operator can read and correct them.
 *
 * <p><b>Not in this package:</b> the syntax of definitions, HTTP, and definition files.
 */
@NullMarked
package io.discovery.agent.local;

import org.jspecify.annotations.NullMarked;
