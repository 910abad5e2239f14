/** Tests of the local loop with real checks, real files and a catalog in memory. */
@NullMarked
package io.discovery.local;

import org.jspecify.annotations.NullMarked;
