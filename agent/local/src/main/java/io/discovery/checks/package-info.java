/**
 * Runs checks: one runner for each kind, chosen by one exhaustive switch in {@link
 * io.discovery.checks.CheckRunners}, where reading begins. {@code io.discovery.localstate} decides
 * when a check runs; this package starts, monitors and ends the run.
 *
 * <p><b>Runs.</b> Every run gives exactly one result, at the latest shortly after its timeout,
 * unless it is cancelled. No run blocks an event loop, and none keeps a thread waiting.
 *
 * <p><b>A new kind of check</b> needs one record in {@code CheckKind}, one runner here and one case
 * in the switch.
 *
 * <p><b>Not in this package:</b> how programs are started, which is in {@code process}; whether a
 * script may be declared, which depends on the owner of the definition, and TTL checks, for which
 * nothing runs and whose clock is in the core.
 *
 * <p>{@code HttpSender} sends the requests of checks, watches and channels, and {@code
 * HttpAnswerDecoder} reads the answers. {@code OutgoingProxy} chooses their proxy, and that of Git.
 */
@NullMarked
package io.discovery.checks;

import org.jspecify.annotations.NullMarked;
