/** The keys that encrypt packets and streams. */
@NullMarked
package io.discovery.gossip.keys;

import org.jspecify.annotations.NullMarked;
