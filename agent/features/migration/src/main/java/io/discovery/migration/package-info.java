/**
 * Reads a Consul cluster from which a site moves. {@link
 * io.discovery.migration.consul.ConsulClient} sends the requests, also for the commands {@code
 * import} and {@code compare}. {@link io.discovery.migration.ConsulMirror} runs on servers; what it
 * writes is decided in {@code io.discovery.catalog.mirror}.
 */
@NullMarked
package io.discovery.migration;

import org.jspecify.annotations.NullMarked;
