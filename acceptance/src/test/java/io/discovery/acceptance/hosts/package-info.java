/** Tests connections and listeners with hosts that have several addresses, which change. */
@NullMarked
package io.discovery.acceptance.hosts;

import org.jspecify.annotations.NullMarked;
