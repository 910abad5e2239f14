/**
 * Runs the core of {@code io.discovery.notify} on a server, and delivers its messages by mail,
 * webhook and program. Begin with {@link io.discovery.agent.notifications.Notifications}.
 */
@NullMarked
package io.discovery.agent.notifications;

import org.jspecify.annotations.NullMarked;
