package io.discovery.catalog.acl;

import io.discovery.catalog.values.Versioned;
import io.discovery.invariant.Invariant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Policies, roles and tokens. Immutable. The anonymous token and the policies {@code
 * global-management} and {@code builtin/global-read-only} always exist.
 *
 * @param index index of the last change; 0 if there was none
 * @param bootstrapIndex index at which bootstrapping ended; 0 while it is allowed
 * @param policies the stored ones by id; {@link #policy} and {@link #allPolicies} know one more
 * @param roles by id
 * @param tokens by accessor; expired tokens stay until the next token is created
 * @param accessors by the hash of the secret
 * @param declarations by server: the policies that its files contained when it last declared them
 * @param bytes approximate memory in addition to that of {@link #EMPTY}
 */
public record AclState(
    long index,
    long bootstrapIndex,
    PSortedMap<String, Versioned<AclPolicy>> policies,
    PSortedMap<String, Versioned<AclRole>> roles,
    PSortedMap<String, Versioned<AclToken>> tokens,
    PSortedMap<String, String> accessors,
    PSortedMap<String, Versioned<List<AclPolicy>>> declarations,
    long bytes) {
  /** The built-in entries only. */
  public static final AclState EMPTY =
      new AclState(
          0,
          0,
          TreePMap.singleton(
              AclPolicy.MANAGEMENT_ID, new Versioned<>(AclPolicy.management(), 1, 1)),
          TreePMap.empty(),
          TreePMap.singleton(AclToken.ANONYMOUS_ID, new Versioned<>(AclToken.ANONYMOUS, 1, 1)),
          TreePMap.singleton(AclToken.ANONYMOUS.secretHash(), AclToken.ANONYMOUS_ID),
          TreePMap.empty(),
          0);

  /** It is never stored, so data of any version has it, and older servers can read snapshots. */
  private static final Versioned<AclPolicy> READ_ONLY = new Versioned<>(AclPolicy.readOnly(), 1, 1);

  private static final String CERTNAME = "${certname}";

  /** Whether the first management token was created. */
  public boolean isBootstrapped() {
    return bootstrapIndex != 0;
  }

  /** The token with this {@link AclToken#hash}. The caller checks whether it has expired. */
  public @Nullable AclToken tokenByHash(String hash) {
    String accessor = accessors.get(hash);
    return accessor == null ? null : Invariant.present(tokens.get(accessor), "token").value();
  }

  /** The policy with this id. */
  public @Nullable Versioned<AclPolicy> policy(String id) {
    return id.equals(AclPolicy.READ_ONLY_ID) ? READ_ONLY : policies.get(id);
  }

  /** All policies, in the order of their ids. */
  public Collection<Versioned<AclPolicy>> allPolicies() {
    return policies.plus(AclPolicy.READ_ONLY_ID, READ_ONLY).values();
  }

  /**
   * The policy with this name in any case. If two have it, the name keeps its older meaning: a
   * policy of the API precedes one of a file, and both precede the built-in one.
   */
  public @Nullable Versioned<AclPolicy> policyByName(String name) {
    Versioned<AclPolicy> stored = storedPolicyByName(name);
    return stored == null && name.equalsIgnoreCase(AclPolicy.READ_ONLY_NAME) ? READ_ONLY : stored;
  }

  public @Nullable Versioned<AclPolicy> storedPolicyByName(String name) {
    return policies.values().stream()
        .filter(each -> each.value().name().equalsIgnoreCase(name))
        .min(Comparator.comparing(each -> each.value().isFromFile()))
        .orElse(null);
  }

  /** The role with this name in any case. */
  public @Nullable Versioned<AclRole> roleByName(String name) {
    return roles.values().stream()
        .filter(each -> each.value().name().equalsIgnoreCase(name))
        .findFirst()
        .orElse(null);
  }

  /** The grants of a token, and those of its roles. */
  public List<AclGrants> grantsOf(AclToken token) {
    List<AclGrants> sources = new ArrayList<>(List.of(token.grants()));
    for (String id : token.grants().roles()) {
      Versioned<AclRole> role = roles.get(id);
      if (role != null) {
        sources.add(role.value().grants());
      }
    }
    return sources;
  }

  /** The rules of a token's policies, roles and identities that apply in the datacenter. */
  public List<AclRule> rulesOf(AclToken token, String datacenter) {
    Set<String> linked = new LinkedHashSet<>();
    Set<AclRule> rules = new LinkedHashSet<>();
    for (AclGrants grants : grantsOf(token)) {
      linked.addAll(grants.policies());
      grants.templated().stream()
          .filter(each -> covers(each.datacenters(), datacenter))
          .forEach(each -> rules.addAll(each.template().rules(each.name())));
    }
    for (String id : linked) {
      Versioned<AclPolicy> policy = policy(id);
      if (policy != null && covers(policy.value().datacenters(), datacenter)) {
        rules.addAll(policy.value().rules());
      }
    }
    return List.copyOf(rules);
  }

  /** The rules of the policies that select a certificate, with its name for {@code ${certname}}. */
  public List<AclRule> rulesOf(String certname, String role, String authRole) {
    if (certname.isEmpty()) {
      // An empty name would turn a rule for the certificate's own prefix into one for all names.
      return List.of();
    }
    return policies.values().stream()
        .map(Versioned::value)
        .filter(policy -> policy.certificates().matches(certname, role, authRole))
        .flatMap(policy -> policy.rules().stream())
        .map(r ->
            new AclRule(r.resource(), r.name().replace(CERTNAME, certname), r.prefix(), r.level()))
        .toList();
  }

  private static boolean covers(List<String> datacenters, String datacenter) {
    return datacenters.isEmpty() || datacenters.stream().anyMatch(datacenter::equalsIgnoreCase);
  }

  /** The last declaration of a server, with the last good policies of its broken files. */
  public List<AclPolicy> declaredBy(String server) {
    Versioned<List<AclPolicy>> declared = declarations.get(server);
    return declared == null ? List.of() : declared.value();
  }
}
