/**
 * Open incidents, and the notifications that are not delivered yet.
 *
 * <p>Begin reading with {@link io.discovery.catalog.alerts.AlertState}, which also applies the
 * {@link io.discovery.catalog.AlertCommands}. The feature {@code notify} decides when an {@link
 * io.discovery.catalog.alerts.Incident} begins, and delivers its messages.
 */
@NullMarked
package io.discovery.catalog.alerts;

import org.jspecify.annotations.NullMarked;
