package io.discovery.raft;

/**
 * A payload that a client proposes for the log.
 *
 * @param id chosen by the caller, unique among proposals without an outcome; returned with the
 *     outcome
 * @param payload not empty, not changed afterwards
 */
public record Proposal(long id, byte[] payload) {}
