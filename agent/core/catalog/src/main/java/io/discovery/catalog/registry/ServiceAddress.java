package io.discovery.catalog.registry;

/** An address of a service for one role. */
public record ServiceAddress(String address, int port) {}
