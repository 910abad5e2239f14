/**
 * Reads a Consul cluster from which a site moves. {@link io.discovery.agent.consul.ConsulClient}
 * sends the requests, also for the commands {@code import} and {@code compare}. {@link
 * io.discovery.agent.consul.ConsulMirror} runs on servers; what it writes is decided in {@code
 * io.discovery.catalog.mirror}.
 */
@NullMarked
package io.discovery.agent.consul;

import org.jspecify.annotations.NullMarked;
