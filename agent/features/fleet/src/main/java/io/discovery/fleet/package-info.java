/**
 * Which configuration version each machine runs, and which machines use a service. Each agent
 * reports both to the catalog ({@code Reporter}); the servers list them ({@code MachineVersions},
 * {@code Consumers}).
 */
@NullMarked
package io.discovery.fleet;

import org.jspecify.annotations.NullMarked;
