/** Notifications: a real Postfix, and a mail server that fails as a test wishes. */
@NullMarked
package io.discovery.acceptance.notify;

import org.jspecify.annotations.NullMarked;
