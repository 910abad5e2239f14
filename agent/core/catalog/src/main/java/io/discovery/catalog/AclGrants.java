package io.discovery.catalog;

import java.util.List;

/**
 * The sources of the rules of a token or a role. A link to a deleted policy or role has no effect.
 *
 * @param policies ids of policies
 * @param roles ids of roles; a role has none
 */
public record AclGrants(
    List<String> policies,
    List<String> roles,
    List<ServiceIdentity> services,
    List<NodeIdentity> nodes) {
  /** No rules. */
  public static final AclGrants NONE = new AclGrants(List.of(), List.of(), List.of(), List.of());

  public AclGrants {
    policies = List.copyOf(policies);
    roles = List.copyOf(roles);
    services = List.copyOf(services);
    nodes = List.copyOf(nodes);
  }

  /** Links to policies only. */
  public static AclGrants ofPolicies(String... ids) {
    return new AclGrants(List.of(ids), List.of(), List.of(), List.of());
  }

  int count() {
    return policies.size() + roles.size() + services.size() + nodes.size();
  }

  /**
   * Allows registering one service and discovering all others.
   *
   * @param datacenters where it applies; empty: everywhere
   */
  public record ServiceIdentity(String name, List<String> datacenters) {
    public ServiceIdentity {
      datacenters = List.copyOf(datacenters);
    }

    List<AclRule> rules() {
      return List.of(
          write(AclRule.Resource.SERVICE, name),
          write(AclRule.Resource.SERVICE, name + "-sidecar-proxy"),
          readAll(AclRule.Resource.SERVICE),
          readAll(AclRule.Resource.NODE));
    }
  }

  /** Allows writing one node and reading all services, in one datacenter. */
  public record NodeIdentity(String name, String datacenter) {
    List<AclRule> rules() {
      return List.of(write(AclRule.Resource.NODE, name), readAll(AclRule.Resource.SERVICE));
    }
  }

  private static AclRule write(AclRule.Resource resource, String name) {
    return new AclRule(resource, name, false, AclRule.Level.WRITE);
  }

  private static AclRule readAll(AclRule.Resource resource) {
    return new AclRule(resource, "", true, AclRule.Level.READ);
  }
}
