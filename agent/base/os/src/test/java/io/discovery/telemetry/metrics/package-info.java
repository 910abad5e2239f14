@NullMarked
package io.discovery.telemetry.metrics;

import org.jspecify.annotations.NullMarked;
