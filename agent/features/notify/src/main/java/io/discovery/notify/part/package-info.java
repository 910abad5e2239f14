/**
 * The replicated state of notifications: open incidents, silences, and the messages that are not
 * delivered yet.
 *
 * <p>Begin reading with {@link io.discovery.notify.part.AlertState}, which also applies the {@link
 * io.discovery.notify.part.AlertCommands}.
 */
@NullMarked
package io.discovery.notify.part;

import org.jspecify.annotations.NullMarked;
