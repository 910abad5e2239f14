package io.discovery.raft.log;

/** A part of the content of a snapshot. */
public record SnapshotPart(byte[] bytes, boolean last) {}
