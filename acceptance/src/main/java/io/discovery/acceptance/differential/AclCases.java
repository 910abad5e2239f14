package io.discovery.acceptance.differential;

import java.io.IOException;

/** Tokens, policies and roles, and what they permit. */
final class AclCases implements Cases {
  @Override
  public void run(Peers peers, Case current) throws IOException {
    current.request("GET /v1/catalog/datacenters");
    current.exchange(peers, "GET", "/v1/catalog/datacenters", "");
  }
}
