package io.discovery.acceptance.differential;

import java.io.IOException;

/** Prepared queries, events and coordinates. */
final class QueryCases implements Cases {
  @Override
  public void run(Peers peers, Case current) throws IOException {
    current.request("GET /v1/catalog/datacenters");
    current.exchange(peers, "GET", "/v1/catalog/datacenters", "");
  }
}
