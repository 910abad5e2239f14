package io.discovery.gossip.message;

/**
 * The protocol versions that a member supports and uses, for both layers: memberlist's protocol and
 * Serf's (the delegate).
 */
public record ProtocolVersions(
    int protocolMin,
    int protocolMax,
    int protocol,
    int delegateMin,
    int delegateMax,
    int delegate) {}
