/** Brings the prepared queries in a server's files into the replicated state. */
@NullMarked
package io.discovery.agent.queries;

import org.jspecify.annotations.NullMarked;
