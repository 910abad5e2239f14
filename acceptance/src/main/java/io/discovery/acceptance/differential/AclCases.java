package io.discovery.acceptance.differential;

import java.io.IOException;

/** Tokens, policies and roles, and what they permit. */
final class AclCases implements Cases {
  private final AclClient client = new AclClient();
  private final AclObjects objects = new AclObjects(client);
  private final AclPermissions permissions = new AclPermissions(client);

  @Override
  public String configuration() {
    return """
    {"encrypt": "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s=", "primary_datacenter": "home",
     "acl": {"enabled": true, "default_policy": "deny", "tokens": {"master": "%1$s", "agent": "%1$s"}}}
    """
        .formatted(Peers.MANAGEMENT_TOKEN);
  }

  @Override
  public void prepare(Peers peers) throws IOException {
    objects.prepare(peers);
    permissions.prepare(peers);
  }

  @Override
  public void run(Peers peers, Case current) throws IOException {
    if (current.chance(50)) {
      objects.run(peers, current);
    } else {
      permissions.run(peers, current);
    }
  }
}
