package io.discovery.catalog.acl;

import io.discovery.catalog.values.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
    List<NodeIdentity> nodes,
    List<TemplatedPolicy> templates) {
  /** No rules. */
  public static final AclGrants NONE = ofPolicies();

  public AclGrants {
    policies = List.copyOf(policies);
    roles = List.copyOf(roles);
    services = List.copyOf(services);
    nodes = List.copyOf(nodes);
    templates = List.copyOf(templates);
  }

  /** Links to policies only. */
  public static AclGrants ofPolicies(String... ids) {
    return new AclGrants(List.of(ids), List.of(), List.of(), List.of(), List.of());
  }

  /**
   * Why a link is refused at this feature level; null if none is. It is no case of {@link
   * RequiredLevel#of}, because an older log may contain such a link in a refused command.
   */
  public @Nullable String refusalAt(int featureLevel) {
    return featureLevel < FeatureLevel.TEMPLATED_POLICIES
            && policies.contains(AclPolicy.READ_ONLY_ID)
        ? "the policy %s needs feature level %d, but the cluster has level %d; upgrade all servers"
            .formatted(AclPolicy.READ_ONLY_NAME, FeatureLevel.TEMPLATED_POLICIES, featureLevel)
        : null;
  }

  /** The same identities and templates with other links. */
  public AclGrants withLinks(List<String> policyIds, List<String> roleIds) {
    return new AclGrants(policyIds, roleIds, services, nodes, templates);
  }

  /** The templated policies, and those that the identities stand for. */
  public List<TemplatedPolicy> templated() {
    List<TemplatedPolicy> all = new ArrayList<>();
    for (ServiceIdentity each : services) {
      all.add(new TemplatedPolicy(AclTemplate.SERVICE, each.name(), each.datacenters()));
    }
    for (NodeIdentity each : nodes) {
      all.add(new TemplatedPolicy(AclTemplate.NODE, each.name(), List.of(each.datacenter())));
    }
    all.addAll(templates);
    return all;
  }

  public int count() {
    return policies.size() + roles.size() + services.size() + nodes.size() + templates.size();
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
  }

  /** Allows writing one node and reading all services, in one datacenter. */
  public record NodeIdentity(String name, String datacenter) {}

  /**
   * A template with the value of its variable.
   *
   * @param datacenters where it applies; empty: everywhere
   */
  public record TemplatedPolicy(AclTemplate template, String name, List<String> datacenters) {
    public TemplatedPolicy {
      datacenters = List.copyOf(datacenters);
    }

    /** The policy that it stands for. Its id depends only on its content. */
    public AclPolicy policy() {
      List<AclRule> rules = template.rules(name);
      String text = AclRule.text(rules);
      String id = AclToken.hash(text + datacenters).substring(0, 32);
      return new AclPolicy(
          id,
          "synthetic-policy-" + id,
          "Generated from the template " + template.templateName(),
          text,
          rules,
          datacenters,
          CertificateSelector.NONE,
          "");
    }
  }
}
