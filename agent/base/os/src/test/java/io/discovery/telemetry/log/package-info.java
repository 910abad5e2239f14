@NullMarked
package io.discovery.telemetry.log;

import org.jspecify.annotations.NullMarked;
