package io.discovery.acceptance.differential;

import java.io.IOException;

/** Registrations and deregistrations in the catalog. */
final class CatalogCases implements Cases {
  @Override
  public void run(Peers peers, Case current) throws IOException {
    current.request("GET /v1/catalog/datacenters");
    current.exchange(peers, "GET", "/v1/catalog/datacenters", "");
  }
}
