package io.discovery.server;

import io.discovery.backend.clientrpc.ClientRpcHandler;
import io.discovery.backend.datacenters.DatacenterService;
import io.discovery.backend.sessions.Renewals;

/**
 * The parts of the agent that answer calls on the server port.
 *
 * @param clients answers client agents
 * @param datacenters serves the other datacenters
 * @param renewals renews sessions while this server is the leader
 * @param gossip admits agents to gossip
 */
public record RpcServices(
    ClientRpcHandler clients,
    DatacenterService datacenters,
    Renewals renewals,
    GossipAdmission gossip) {}
