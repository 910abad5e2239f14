package io.discovery.server;

import io.discovery.catalog.leader.Reconciliation.MemberStatus;

/**
 * A server of this datacenter as its gossip members know it.
 *
 * @param id UUID of its node: the server's id, unless another one is configured
 * @param address {@code ip:port} at which it listens for other servers
 */
public record ServerMember(String id, String address, MemberStatus memberStatus) {}
