package io.discovery.local.why;

import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.backend.access.IdentitySource;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.registry.Instance;
import io.discovery.dns.Endpoint;
import io.discovery.dns.wire.WireName;
import io.discovery.localstate.explanation.DnsRules;
import java.util.List;
import java.util.Objects;

/**
 * The settings of this agent's DNS that explanations depend on.
 *
 * @param domains in which names may end
 * @param recursors whether it resolves names outside of them
 * @param identities has its token
 * @param client whether the agent has only what its tokens may read
 */
record AgentDns(
    List<String> domains, boolean recursors, IdentitySource identities, boolean client) {
  /** Whether DNS fails because no server has told it yet what it may read. */
  boolean awaitsPermissions() {
    return identities.settings().acls() && identities.dns() == null;
  }

  /** The rules with the token of DNS. */
  DnsRules rules() {
    Identity token = identities.settings().acls() ? identities.dns() : null;
    Permissions permissions = token == null ? Permissions.BuiltIn.ALL : token.withAcls();
    return rules(/* ofQuery= */ false, permissions, client && !permissions.readsRegistry());
  }

  /** The rules with the token of a query. A server filters for a client agent. */
  DnsRules rules(PreparedQuery query) {
    return rules(
        /* ofQuery= */ true, identities.ofQuery(query), client && identities.settings().acls());
  }

  private DnsRules rules(boolean ofQuery, Permissions permissions, boolean partial) {
    return new DnsRules(
        ofQuery,
        (resource, name) -> permissions.allows(Requirement.read(resource, name)),
        partial,
        this::target);
  }

  private DnsRules.Target target(Instance instance) {
    Endpoint endpoint = Endpoint.of(instance);
    WireName alias = endpoint.alias();
    return new DnsRules.Target(
        endpoint.ipv4() != null,
        endpoint.ipv6() != null,
        alias == null ? null : alias.toString(),
        recursors || (alias != null && isInside(alias)));
  }

  private boolean isInside(WireName name) {
    return domains.stream()
        .map(WireName::of)
        .filter(Objects::nonNull)
        .anyMatch(domain -> name.endsWith(domain, 0) >= 0);
  }
}
