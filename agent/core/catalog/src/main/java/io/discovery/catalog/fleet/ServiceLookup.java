package io.discovery.catalog.fleet;

import io.discovery.catalog.values.FoldedNames;

/**
 * A question for a service that an agent has answered. Names are folded.
 *
 * @param datacenter that of the service; empty for the agent's own
 * @param client the name or address of the machine for which the agent has answered, with {@code
 *     /DATACENTER} if that is another one; empty for the agent's own machine
 */
public record ServiceLookup(String service, String datacenter, Via via, String client) {
  /** How a service was asked for. */
  public enum Via {
    DNS,
    HTTP,
    /** A prepared query, over DNS or HTTP. */
    QUERY,
    TEMPLATE,
    /** Hiera or a function, while a catalog was compiled. */
    PUPPET
  }

  public ServiceLookup {
    service = ReportedText.of(FoldedNames.fold(service));
    datacenter = ReportedText.of(FoldedNames.fold(datacenter));
    client = ReportedText.of(FoldedNames.fold(client));
  }

  // The generated methods are linked at their first call, which would delay the first DNS answer.
  @Override
  public boolean equals(Object other) {
    return other instanceof ServiceLookup that
        && via == that.via
        && service.equals(that.service)
        && datacenter.equals(that.datacenter)
        && client.equals(that.client);
  }

  @Override
  public int hashCode() {
    return 31 * (31 * (31 * service.hashCode() + datacenter.hashCode()) + client.hashCode())
        + via.name().hashCode();
  }
}
