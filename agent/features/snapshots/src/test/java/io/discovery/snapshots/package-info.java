/** Tests of automatic snapshots; the tests provide the clock and the directory. */
@NullMarked
package io.discovery.snapshots;

import org.jspecify.annotations.NullMarked;
