/** Rolling restarts of services, with real agents and the command. */
@NullMarked
package io.discovery.acceptance.rolling;

import org.jspecify.annotations.NullMarked;
