/** The assertions of the deterministic cores. */
@NullMarked
package io.discovery.invariant;

import org.jspecify.annotations.NullMarked;
