package io.discovery.serf;

import io.discovery.gossip.GossipSnapshot;
import io.discovery.gossip.message.Endpoint;
import java.util.List;

/**
 * The members for the next start, and the cluster to which they belong.
 *
 * @param joins the configured addresses with which these members were found
 * @param servers node ids of that cluster's servers; empty in the files of versions before 0.5.0
 * @param movedAt when this agent came from another cluster, ms since the epoch; 0 for never
 * @param former members of that other cluster, if no configured address led to it
 * @param formerServers node ids of the servers of that other cluster
 */
record StoredMembers(
    GossipSnapshot snapshot,
    List<String> joins,
    List<String> servers,
    long movedAt,
    List<Endpoint> former,
    List<String> formerServers) {
  static final StoredMembers NOTHING =
      new StoredMembers(GossipSnapshot.NOTHING, List.of(), List.of(), 0, List.of(), List.of());
}
