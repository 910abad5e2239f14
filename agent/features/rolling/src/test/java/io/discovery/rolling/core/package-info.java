/** Tests of the turns of machines, against a real catalog. */
@NullMarked
package io.discovery.rolling.core;

import org.jspecify.annotations.NullMarked;
