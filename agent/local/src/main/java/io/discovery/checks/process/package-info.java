/**
 * Runs the programs of checks, watches and notifications.
 *
 * <p>{@link io.discovery.checks.process.ProcessRunner} starts all programs. Each gets its own
 * session and process group ({@link io.discovery.checks.process.PosixSpawn}), so its pid identifies
 * process, group and session. When the program ends, its group is killed, so no grandchild outlives
 * it there. A timeout and the end of the agent kill every group of the session, because some
 * programs start others in groups of their own. The agent makes itself the reaper of orphans below
 * it (prctl(2), PR_SET_CHILD_SUBREAPER) and collects them, so no zombies remain, even where process
 * 1 does not reap.
 *
 * <p>A program that calls setsid(2) to become a daemon is no longer part of its check: it is not
 * killed with the check, but collected when it ends.
 *
 * <p>Before a program runs, {@code FileTrust} examines every directory on its path. If other users
 * may write there, the program is not run.
 */
@NullMarked
package io.discovery.checks.process;

import org.jspecify.annotations.NullMarked;
