package io.discovery.backend.forwarding;

import io.discovery.acl.AccessSettings;
import io.discovery.acl.Identity;
import java.util.Set;

/**
 * What a server tells a client agent about its access.
 *
 * @param index of the ACL state
 * @param agent what the agent itself may do
 * @param dns the token of its DNS
 * @param servers the certnames that the cluster has recorded as those of servers
 */
public record AgentAccess(
    long index, AccessSettings settings, Identity agent, Identity dns, Set<String> servers) {}
