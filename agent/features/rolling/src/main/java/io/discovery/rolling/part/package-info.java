/**
 * The turns of rolling restarts as replicated state: who may restart now.
 *
 * <p>Begin reading with {@link io.discovery.rolling.part.RestartBudget}, then {@link
 * io.discovery.rolling.part.Turn}. {@link io.discovery.rolling.part.RollingChange} applies the
 * {@link io.discovery.rolling.part.RollingCommands}. It also runs after every other command, so
 * that {@code TurnGrants} grants a waiting turn in the log entry that frees its slots. The steps
 * that a machine takes in its turn are in the package {@code core}.
 *
 * <p>These rules add to those in docs/operate/rolling.md:
 *
 * <ul>
 *   <li>Waiting turns are granted in the order of their requests.
 *   <li>A critical instance needs a slot if the protect threshold keeps it in DNS, if it has failed
 *       only after the Puppet run began, or if it may still be starting. It may be starting for 15
 *       minutes after a boot or a crash of the agent, until its checks have passed once, unless
 *       they had failed for two minutes before the shutdown.
 *   <li>A failed turn stops all turns of its service, including those that have a slot and have not
 *       begun. If the instance was critical before any turn, it only counts as unavailable. If the
 *       limit covers all instances, a reboot neither stops other turns nor is stopped.
 *   <li>A Puppet catalog that was compiled after the latest completed turn gets a slot only while
 *       no other machine changes. A held change with the configuration version of a later completed
 *       turn is excepted.
 *   <li>A standby needs a slot, and may be a standby after its turn. A primary may come back as a
 *       standby only if it was the only primary.
 *   <li>After a day, {@code fewer_checks} and {@code removed} are accepted if they have held
 *       another machine. Otherwise the turn only ends. A removal is notified only once it holds
 *       another machine.
 *   <li>The count of restarted instances is reset when a machine takes its second turn, or after an
 *       hour without any turn.
 * </ul>
 */
@NullMarked
package io.discovery.rolling.part;

import org.jspecify.annotations.NullMarked;
