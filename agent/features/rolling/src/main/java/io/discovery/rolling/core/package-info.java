/**
 * Decides the steps of the turns of one machine. Deterministic: events and time go in, effects come
 * out.
 *
 * <p>Begin reading with {@link io.discovery.rolling.core.Turns}, then {@code TimedTurn}, which has
 * the phases and time limits of one turn. The catalog grants the slots ({@link
 * io.discovery.catalog.rolling}).
 */
@NullMarked
package io.discovery.rolling.core;

import org.jspecify.annotations.NullMarked;
