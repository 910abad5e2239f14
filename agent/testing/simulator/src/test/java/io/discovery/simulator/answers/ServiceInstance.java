package io.discovery.simulator.answers;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Registry;

/** A service on one machine. */
final class ServiceInstance {
  final Host host;
  final String service;
  boolean started = true;

  ServiceInstance(Host host, String service) {
    this.host = host;
    this.service = service;
  }

  boolean works() {
    return started && !host.has(Host.Fault.POWERED_OFF);
  }

  /** Whether the catalog has it without a critical check. */
  boolean isListed(Registry registry) {
    for (Instance each : registry.instances(service)) {
      if (each.node().value().name().equals(host.name)) {
        return each.status() != CheckStatus.CRITICAL;
      }
    }
    return false;
  }

  @Override
  public String toString() {
    return service + " on " + host;
  }
}
