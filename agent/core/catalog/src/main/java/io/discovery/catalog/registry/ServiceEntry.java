package io.discovery.catalog.registry;

import org.pcollections.PSortedSet;
import org.pcollections.TreePSet;

/**
 * The instances of a service.
 *
 * @param name as first registered
 * @param index last change of an instance, of its node, or of a check that applies to it
 */
public record ServiceEntry(String name, PSortedSet<InstanceKey> instances, long index) {
  public static ServiceEntry fresh(String name) {
    return new ServiceEntry(name, TreePSet.empty(), 0);
  }

  public ServiceEntry plus(InstanceKey key, long at) {
    return new ServiceEntry(name, instances.plus(key), at);
  }

  public ServiceEntry minus(InstanceKey key, long at) {
    return new ServiceEntry(name, instances.minus(key), at);
  }

  public ServiceEntry touched(long at) {
    return new ServiceEntry(name, instances, at);
  }
}
