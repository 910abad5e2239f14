@NullMarked
package io.discovery.raft.recovery;

import org.jspecify.annotations.NullMarked;
