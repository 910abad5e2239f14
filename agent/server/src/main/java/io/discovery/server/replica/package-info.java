/**
 * A server's copy of the catalog: the state machine behind Raft, and the proposals and reads of
 * commands. Begin with {@link io.discovery.server.replica.ReplicatedCatalog}.
 */
@NullMarked
package io.discovery.server.replica;

import org.jspecify.annotations.NullMarked;
