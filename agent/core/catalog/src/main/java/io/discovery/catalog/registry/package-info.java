/**
 * Nodes, service instances and their checks.
 *
 * <p>Begin reading with {@link io.discovery.catalog.registry.Registry}, which has a {@link
 * io.discovery.catalog.registry.NodeEntry} for each node and derives the instances of each service
 * and the owners of each address from them. {@link io.discovery.catalog.change.RegistryChange}
 * applies registrations and removals. {@link io.discovery.catalog.registry.InstanceSelection}
 * decides which instances DNS and HTTP answer.
 */
@NullMarked
package io.discovery.catalog.registry;

import org.jspecify.annotations.NullMarked;
