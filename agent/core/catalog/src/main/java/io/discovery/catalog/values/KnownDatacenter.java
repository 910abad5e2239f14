package io.discovery.catalog.values;

/**
 * Another datacenter.
 *
 * @param name in lower case
 * @param reachable whether one of its servers answers. Otherwise only the topics that were read
 *     before are available
 */
public record KnownDatacenter(String name, boolean reachable) {}
