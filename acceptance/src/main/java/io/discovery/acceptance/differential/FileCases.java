package io.discovery.acceptance.differential;

import java.io.IOException;

/** Definition files. */
final class FileCases implements Cases {
  @Override
  public void run(Peers peers, Case current) throws IOException {
    current.request("GET /v1/catalog/datacenters");
    current.exchange(peers, "GET", "/v1/catalog/datacenters", "");
  }
}
