/**
 * Decides when something is tried again: see {@link io.discovery.runtime.retry.Backoff}. Time and
 * randomness are parameters, so the deterministic cores may use this package.
 */
@NullMarked
package io.discovery.runtime.retry;

import org.jspecify.annotations.NullMarked;
