package io.discovery.simulator.site;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Registry;

/** A service on one machine. */
final class ServiceInstance {
  final Host host;
  final String service;

  /** False while it has a fault that neither Puppet nor a boot repairs. */
  boolean started = true;

  boolean runs;
  boolean maintenance;

  /** The files with which it was started. */
  private Puppet.Commit commit = Puppet.Commit.FIRST;

  private long diesAt = Long.MAX_VALUE;

  ServiceInstance(Host host, String service) {
    this.host = host;
    this.service = service;
  }

  void start(Puppet.Commit files) {
    long now = host.site.world.now();
    runs = true;
    commit = files;
    host.site.truth.started(this);
    diesAt =
        files.effect() == Puppet.Effect.DIES
            ? now + host.site.random.between(0, 20 * Site.SECOND)
            : Long.MAX_VALUE;
  }

  boolean hasFailed() {
    return !started || host.site.world.now() >= diesAt;
  }

  /** Whether its check passes. */
  boolean responds() {
    return runs && !hasFailed();
  }

  boolean isReachable() {
    return responds() && commit.effect() != Puppet.Effect.CLOSES_PORT;
  }

  boolean works() {
    return responds() && !maintenance;
  }

  /** Whether a turn or the wait for its announcement may keep it out of DNS. */
  boolean mayBeDrained() {
    return host.puppet.isBusy();
  }

  /** Whether the catalog has it in service. */
  boolean isListed(Registry registry) {
    for (Instance each : registry.instances(service)) {
      if (each.node().value().name().equals(host.name)) {
        return each.status() != CheckStatus.CRITICAL
            && each.service().value().weights().passing() > 0;
      }
    }
    return false;
  }

  @Override
  public String toString() {
    return service + " on " + host;
  }
}
