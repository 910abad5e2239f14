@NullMarked
package io.discovery.gossip.wire;

import org.jspecify.annotations.NullMarked;
