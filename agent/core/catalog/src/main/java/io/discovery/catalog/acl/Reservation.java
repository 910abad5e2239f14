package io.discovery.catalog.acl;

import io.discovery.catalog.values.FoldedNames;
import java.util.List;

/**
 * Names of services that only the certificates of a policy may register.
 *
 * @param services patterns in any case, in which {@code *} matches any characters
 * @param ownAddress whether an instance must have the address of its machine
 */
public record Reservation(List<String> services, boolean ownAddress) {
  public static final Reservation NONE = new Reservation(List.of(), false);

  /** Every machine needs the agent's own services, so a wildcard does not take them. */
  private static final String BUILT_IN = "discovery-";

  public Reservation {
    services = List.copyOf(services);
  }

  /** Whether the name is reserved. */
  public boolean covers(String service) {
    String name = FoldedNames.fold(service);
    return services.stream()
        .map(FoldedNames::fold)
        .filter(each -> each.startsWith(BUILT_IN) || !name.startsWith(BUILT_IN))
        .anyMatch(each -> CertificateSelector.matchesPattern(each, name));
  }
}
