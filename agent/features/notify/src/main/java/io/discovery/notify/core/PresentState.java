package io.discovery.notify.core;

/** An open incident as it is now, which may differ from its last message. */
public record PresentState(String summary, boolean urgent) {}
