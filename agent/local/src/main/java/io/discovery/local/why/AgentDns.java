package io.discovery.local.why;

import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.backend.access.IdentitySource;
import io.discovery.catalog.Addresses;
import io.discovery.catalog.Instance;
import io.discovery.catalog.PreparedQuery;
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
    boolean literal = Addresses.literal(instance.effectiveAddress()) != null;
    WireName alias = literal ? null : WireName.of(instance.effectiveAddress());
    if (alias == null) {
      return new DnsRules.Target(literal, null, false);
    }
    boolean inside =
        domains.stream()
            .map(WireName::of)
            .filter(Objects::nonNull)
            .anyMatch(domain -> alias.endsWith(domain, 0) >= 0);
    return new DnsRules.Target(literal, alias.toString(), recursors || inside);
  }
}
