/**
 * Decides the steps of the turns of one machine. Deterministic: events and time go in, effects come
 * out.
 *
 * <p>Begin reading with {@link io.discovery.rolling.core.Turns}, then {@code TimedTurn}, which has
 * the phases and time limits of one turn. The catalog grants the slots ({@link
 * io.discovery.rolling.part}).
 *
 * <p>If another instance becomes unavailable during the drain, so that the limit is exceeded, the
 * drain ends and the change is held. The drain also ends if the last other instance fails. After
 * the change, the checks run every second with the new definition, and a result counts only if its
 * check started after the change. An instance that was passing must pass again; for any other, a
 * warning is enough.
 *
 * <p>A turn of Puppet records the state of the machine before the first change, and {@code
 * Comparison} compares with it at the end of {@code min_healthy}. A repair is compared with the
 * state before the failed turn, and a renamed instance with the one that it replaces.
 *
 * <ul>
 *   <li>{@code unreachable}: a machine could connect before, and none can until the timeout. Each
 *       waits 600 ms, and gets the address from the servers, only for an instance in a turn. A port
 *       that none could reach before does not count, nor do machines that have died since.
 *   <li>{@code redirected}: an HTTP check ends at another host until the timeout, and none did
 *       before. An address of this machine or of the checked host does not count.
 *   <li>{@code other_service}: another instance of the machine is critical until the timeout. It
 *       does not count if it was not passing, was critical in its last 50 results within ten
 *       minutes, has a turn of its own, or was removed.
 * </ul>
 */
@NullMarked
package io.discovery.rolling.core;

import org.jspecify.annotations.NullMarked;
