package io.discovery.backend.forwarding;

import io.discovery.acl.AccessSettings;
import io.discovery.acl.Identity;

/**
 * What a server tells a client agent about its access.
 *
 * @param index of the ACL state
 * @param agent what the agent itself may do
 * @param dns the token of its DNS
 */
public record AgentAccess(long index, AccessSettings settings, Identity agent, Identity dns) {}
