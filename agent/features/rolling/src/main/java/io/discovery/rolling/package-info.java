/**
 * Rolling restarts: the shell around the machine's turns, their routes, and the verb {@code
 * rolling}. Begin reading with {@link io.discovery.rolling.RollingCommand}. The catalog grants the
 * slots; {@link io.discovery.rolling.core} decides the steps of a turn.
 */
@NullMarked
package io.discovery.rolling;

import org.jspecify.annotations.NullMarked;
