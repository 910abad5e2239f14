/** Verbs for the agents of a cluster: their membership, keys, events and logs. */
@NullMarked
package io.discovery.cli.members;

import org.jspecify.annotations.NullMarked;
