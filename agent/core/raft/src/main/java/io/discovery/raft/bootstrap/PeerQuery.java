package io.discovery.raft.bootstrap;

/**
 * A query: the status to send to the address; its answer is returned as {@link Input.Answered}. At
 * most one query to an address is in progress, unless one has had no answer for ten seconds.
 */
public record PeerQuery(String address, PeerStatus peerStatus) {}
