package io.discovery.acceptance.differential;

import java.io.IOException;

/** Paths, methods and parameters of reads. */
final class ReadCases implements Cases {
  @Override
  public void run(Peers peers, Case current) throws IOException {
    current.request("GET /v1/catalog/datacenters");
    current.exchange(peers, "GET", "/v1/catalog/datacenters", "");
  }
}
