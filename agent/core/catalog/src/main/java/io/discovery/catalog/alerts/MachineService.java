package io.discovery.catalog.alerts;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * A service that only holds checks of discovery on one machine. No client uses its instances, so
 * their number says nothing.
 */
public enum MachineService {
  RESOLVER("discovery-resolver", "the self-test of the resolver fails"),
  RISKS(Risk.SERVICE, "discovery has a fault"),
  TEMPLATES("discovery-templates", "templates are stuck");

  private final String service;
  private final String failure;

  MachineService(String service, String failure) {
    this.service = service;
    this.failure = failure;
  }

  /** Empty for an ordinary service. */
  public static Optional<MachineService> of(String service) {
    return Stream.of(values()).filter(each -> each.service.equalsIgnoreCase(service)).findAny();
  }

  /** What it means that its check is critical on these machines. */
  public String failure(String machines) {
    return failure + " on " + machines;
  }
}
