/** Tests of the derivation, on the real catalog. */
@NullMarked
package io.discovery.timeline.core.derive;

import org.jspecify.annotations.NullMarked;
