/**
 * Tests of the local state, including random histories after which the catalog must match the local
 * state.
 */
@NullMarked
package io.discovery.localstate;

import org.jspecify.annotations.NullMarked;
