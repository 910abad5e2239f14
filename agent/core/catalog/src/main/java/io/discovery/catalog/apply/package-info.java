/**
 * Applies a log entry: dispatch, transactions and restores, and the limits that hold before a
 * command is proposed. Begin reading with {@link io.discovery.catalog.apply.Apply}.
 */
@NullMarked
package io.discovery.catalog.apply;

import org.jspecify.annotations.NullMarked;
