package io.discovery.agent.forwarding;

import io.discovery.access.AccessSettings;
import io.discovery.access.Identity;

/**
 * What a server tells a client agent about its access.
 *
 * @param index of the ACL state
 * @param agent what the agent itself may do
 * @param dns the token of its DNS
 */
public record AgentAccess(long index, AccessSettings settings, Identity agent, Identity dns) {}
