package io.discovery.acl;

import io.discovery.acl.Permissions.BuiltIn;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.values.FoldedNames;
import java.util.HashSet;
import java.util.Set;

/** Resolves credentials by the replicated policies and tokens. Immutable. */
public final class IdentityResolver {
  private final String datacenter;
  private final Set<String> serverCertnames;
  private final Set<String> furtherServers;
  private final AccessSettings settings;

  /** The domain of all servers, with its leading dot; empty if they have none or several. */
  private final String domain;

  /**
   * @param serverCertnames in lower case
   */
  public IdentityResolver(String datacenter, Set<String> serverCertnames, AccessSettings settings) {
    this(datacenter, serverCertnames, Set.of(), settings);
  }

  private IdentityResolver(
      String datacenter,
      Set<String> serverCertnames,
      Set<String> further,
      AccessSettings settings) {
    this.furtherServers = Set.copyOf(further);
    this.datacenter = datacenter;
    this.serverCertnames = Set.copyOf(serverCertnames);
    this.settings = settings;
    Set<String> domains = new HashSet<>();
    for (String each : serverCertnames) {
      domains.add(domainOf(each));
    }
    domains.remove("");
    domain = domains.size() == 1 ? domains.iterator().next() : "";
  }

  /** The same resolver with further certnames of servers, in lower case. The domain stays. */
  public IdentityResolver withFurtherServers(Set<String> certnames) {
    return new IdentityResolver(datacenter, serverCertnames, certnames, settings);
  }

  private static String domainOf(String name) {
    int dot = name.indexOf('.');
    return dot < 0 ? "" : name.substring(dot);
  }

  /**
   * Returns the identity, which may be {@link Identity#UNKNOWN}.
   *
   * @param now ms since the epoch
   */
  public Identity resolve(Credential credential, AclState state, long now) {
    return switch (credential) {
      case Credential.Token token -> token(token.secret(), state, now);
      case Credential.Certificate certificate -> certificate(certificate.holder(), state);
      case Credential.Agent agent -> agent(agent, state, now);
    };
  }

  private Identity token(String secret, AclState state, long now) {
    return settings.acls() ? tokenByHash(AclToken.hash(secret), state, now) : Identity.UNKNOWN;
  }

  /** The identity of the token of a prepared query, which may be {@link Identity#UNKNOWN}. */
  public Identity tokenByHash(String hash, AclState state, long now) {
    AclToken token = state.tokenByHash(hash);
    if (token == null) {
      return Identity.UNKNOWN;
    }
    long expiresAt = token.expiresAt() == 0 ? Identity.NEVER : token.expiresAt();
    RuleSet rules = new RuleSet(state.rulesOf(token, datacenter), settings.defaultAllow());
    return now < expiresAt
        ? new Identity(BuiltIn.NONE, rules, token.accessorId(), expiresAt)
        : Identity.UNKNOWN;
  }

  private Identity certificate(Caller.Certificate holder, AclState state) {
    String certname = FoldedNames.fold(holder.certname());
    if (serverCertnames.contains(certname) || furtherServers.contains(certname)) {
      return Identity.SERVER;
    }
    Permissions own =
        namesakes(certname)
            .or(
                new RuleSet(
                    state.rulesOf(holder.certname(), holder.role(), holder.authRole()), false));
    return Identity.of(settings.certnames() ? BuiltIn.MEMBER.or(own) : BuiltIn.ALL, own);
  }

  /** Writes the nodes that a certname has whoever has used their names before. */
  public Permissions namesakes(String name) {
    String certname = FoldedNames.fold(name);
    Permissions own = new Permissions.OwnNode(certname);
    // Nodes are named after their hosts by default. Only within one domain is a host name unique.
    if (!domain.isEmpty() && domainOf(certname).equals(domain)) {
      own = own.or(new Permissions.OwnNode(certname.substring(0, certname.indexOf('.'))));
    }
    return own;
  }

  private Identity agent(Credential.Agent agent, AclState state, long now) {
    Identity machine =
        switch (agent.caller()) {
          case Caller.Certificate holder -> certificate(holder, state);
          case Caller.Remote _ -> Identity.UNKNOWN;
          case Caller.Agent _ -> Identity.SERVER;
          case Caller.LocalUser user -> user.privileged() ? Identity.TRUSTED : Identity.UNKNOWN;
          case Caller.Host host -> host.trusted() ? Identity.TRUSTED : Identity.UNKNOWN;
        };
    Permissions byTokens = BuiltIn.NONE;
    String accessor = "";
    long expiresAt = Identity.NEVER;
    for (String secret : agent.tokens()) {
      Identity token = token(secret, state, now);
      if (token.isKnown() && !token.isAnonymous()) {
        byTokens = byTokens.or(token.withAcls());
        accessor = accessor.isEmpty() ? token.accessor() : accessor;
        expiresAt = Math.min(expiresAt, token.expiresAt());
      }
    }
    if (!machine.isKnown()) {
      if (!byTokens.allows(Requirement.write(Resource.NODE, agent.node()))) {
        return Identity.UNKNOWN;
      }
      machine = Identity.TRUSTED;
    }
    Permissions anonymous = token(AclToken.ANONYMOUS_SECRET, state, now).withAcls();
    if (settings.defaultAllow()) {
      anonymous = anonymous.and(machine.withoutAcls());
    }
    return new Identity(
        machine.withoutAcls(), machine.withAcls().or(byTokens).or(anonymous), accessor, expiresAt);
  }
}
