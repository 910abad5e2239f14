package io.discovery.cli.acl;

import io.discovery.api.model.AclJson.Link;
import io.discovery.api.model.AclJson.NodeIdentity;
import io.discovery.api.model.AclJson.ServiceIdentity;
import io.discovery.api.model.AclJson.TemplatedPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The links, identities and templated policies of a token or a role. */
record Grants(
    List<Link> policies,
    List<Link> roles,
    List<ServiceIdentity> serviceIdentities,
    List<NodeIdentity> nodeIdentities,
    List<TemplatedPolicy> templatedPolicies) {
  static final Grants NONE = new Grants(List.of(), List.of(), List.of(), List.of(), List.of());

  Grants withRoles(List<Link> links) {
    return new Grants(policies, links, serviceIdentities, nodeIdentities, templatedPolicies);
  }

  Grants withTemplates(List<TemplatedPolicy> templates) {
    return new Grants(policies, roles, serviceIdentities, nodeIdentities, templates);
  }

  /** These and more. A further service identity replaces one of the same name. */
  Grants plus(Grants more) {
    List<ServiceIdentity> others = new ArrayList<>(serviceIdentities);
    for (ServiceIdentity each : more.serviceIdentities) {
      others.removeIf(old -> old.serviceName().equals(each.serviceName()));
    }
    return new Grants(
        both(policies, more.policies),
        both(roles, more.roles),
        both(others, more.serviceIdentities),
        both(nodeIdentities, more.nodeIdentities),
        both(templatedPolicies, more.templatedPolicies));
  }

  private static <T> List<T> both(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
