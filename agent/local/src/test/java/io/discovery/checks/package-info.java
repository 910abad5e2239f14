/** Tests of checks with real processes, and with real sockets on the loopback interface. */
@NullMarked
package io.discovery.checks;

import org.jspecify.annotations.NullMarked;
