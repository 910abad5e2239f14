package io.discovery.timeline.core;

/** A time for which events may be missing; ms since the epoch. */
public record Gap(long fromMillis, long toMillis) {}
