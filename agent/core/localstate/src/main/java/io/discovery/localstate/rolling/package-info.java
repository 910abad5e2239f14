/**
 * The turns of one machine in rolling restarts: a deterministic state machine, {@link
 * io.discovery.localstate.rolling.Turns}. The catalog grants the slots.
 */
@NullMarked
package io.discovery.localstate.rolling;

import org.jspecify.annotations.NullMarked;
