/**
 * Runs checks: one runner for each kind, chosen by one exhaustive switch in {@link
 * io.discovery.checks.CheckRunners}, where reading begins. {@code io.discovery.localstate} decides
 * when a check runs; this package starts, monitors and ends the run.
 *
 * <p><b>Runs.</b> Every run gives exactly one result, at the latest shortly after its timeout,
 * unless it is cancelled. No run blocks an event loop, and none keeps a thread waiting.
 *
 * <p><b>Programs.</b> {@link io.discovery.checks.ProcessRunner} starts all programs. Each gets its
 * own session and process group ({@link io.discovery.checks.PosixSpawn}), so its pid identifies
 * process, group and session. When the program ends, its group is killed, so no grandchild outlives
 * it there. A timeout and the end of the agent kill every group of the session, because some
 * programs start others in groups of their own. The agent makes itself the reaper of orphans below
 * it (prctl(2), PR_SET_CHILD_SUBREAPER) and collects them, so no zombies remain, even where process
 * 1 does not reap.
 *
 * <p><b>A new kind of check</b> needs one record in {@code CheckKind}, one runner here and one case
 * in the switch.
 *
 * <p><b>Not in this package:</b> whether a script may be declared, which depends on the owner of
 * the definition, and TTL checks, for which nothing runs and whose clock is in the core. A program
 * that calls setsid(2) to become a daemon is no longer part of its check: it is not killed with the
 * check, but collected when it ends.
 */
@NullMarked
package io.discovery.checks;

import org.jspecify.annotations.NullMarked;
