/**
 * The turns of rolling restarts as replicated state: who may restart now.
 *
 * <p>Begin reading with {@link io.discovery.catalog.rolling.RestartBudget}, then {@link
 * io.discovery.catalog.rolling.Turn}. {@link io.discovery.catalog.rolling.RollingChange} applies
 * the {@link io.discovery.catalog.RollingCommands}. It also runs after every other command, so that
 * {@code TurnGrants} grants a waiting turn in the log entry that frees its slots. The steps that a
 * machine takes in its turn are in the feature {@code rolling}.
 */
@NullMarked
package io.discovery.catalog.rolling;

import org.jspecify.annotations.NullMarked;
