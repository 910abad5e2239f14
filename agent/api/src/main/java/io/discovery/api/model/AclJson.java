package io.discovery.api.model;

import io.discovery.api.json.Json.NullIfEmpty;
import io.discovery.api.json.Json.OmitEmpty;
import io.discovery.catalog.AclGrants;
import io.discovery.catalog.AclPolicy;
import io.discovery.catalog.AclRole;
import io.discovery.catalog.AclState;
import io.discovery.catalog.AclToken;
import io.discovery.catalog.CertificateSelector;
import io.discovery.catalog.Versioned;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tokens, policies and roles. Links to deleted objects are left out. */
public interface AclJson {
  /** Consul's placeholder for a secret that the client may not see. */
  String HIDDEN = "<hidden>";

  /**
   * A token.
   *
   * @param id the secret again, in the answer to a bootstrap
   * @param secretId empty in lists
   */
  record TokenJson(
      @OmitEmpty String id,
      String accessorId,
      @OmitEmpty String secretId,
      String description,
      @OmitEmpty List<Link> policies,
      @OmitEmpty List<Link> roles,
      @OmitEmpty List<ServiceIdentity> serviceIdentities,
      @OmitEmpty List<NodeIdentity> nodeIdentities,
      boolean local,
      @OmitEmpty String expirationTime,
      String createTime,
      String hash,
      long createIndex,
      long modifyIndex) {
    public static TokenJson of(
        String id, Versioned<AclToken> entry, String secret, AclState state) {
      AclToken token = entry.value();
      AclGrants grants = token.grants();
      boolean anonymous = !secret.isEmpty() && token.accessorId().equals(AclToken.ANONYMOUS_ID);
      return new TokenJson(
          id,
          token.accessorId(),
          anonymous ? AclToken.ANONYMOUS_SECRET : secret,
          token.description(),
          policyLinks(grants, state),
          links(grants.roles(), state.roles(), role -> new Link(role.id(), role.name())),
          servicesOf(grants),
          nodesOf(grants),
          token.local(),
          token.expiresAt() == 0 ? "" : Instant.ofEpochMilli(token.expiresAt()).toString(),
          Instant.ofEpochMilli(token.createdAt()).toString(),
          hashOf(token.description(), grants, token.local()),
          entry.createIndex(),
          entry.modifyIndex());
    }
  }

  /** A policy. In a list it has no rules; one from a file names that file and its certificates. */
  record PolicyJson(
      String id,
      String name,
      String description,
      Optional<String> rules,
      @NullIfEmpty Optional<List<String>> datacenters,
      @OmitEmpty String file,
      @OmitEmpty @Nullable Certificates certificates,
      String hash,
      long createIndex,
      long modifyIndex) {
    public static PolicyJson of(Versioned<AclPolicy> entry, boolean listed) {
      AclPolicy policy = entry.value();
      CertificateSelector of = policy.certificates();
      return new PolicyJson(
          policy.id(),
          policy.name(),
          policy.description(),
          listed ? Optional.empty() : Optional.of(policy.text()),
          Optional.of(policy.datacenters()).filter(names -> listed || !names.isEmpty()),
          policy.file(),
          policy.isFromFile() ? new Certificates(of.certnames(), of.roles(), of.authRoles()) : null,
          hashOf(policy.name(), policy.description(), policy.text(), policy.datacenters(), of),
          entry.createIndex(),
          entry.modifyIndex());
    }
  }

  /** A role. */
  record RoleJson(
      String id,
      String name,
      String description,
      @OmitEmpty List<Link> policies,
      @OmitEmpty List<ServiceIdentity> serviceIdentities,
      @OmitEmpty List<NodeIdentity> nodeIdentities,
      String hash,
      long createIndex,
      long modifyIndex) {
    public static RoleJson of(Versioned<AclRole> entry, AclState state) {
      AclRole role = entry.value();
      return new RoleJson(
          role.id(),
          role.name(),
          role.description(),
          policyLinks(role.grants(), state),
          servicesOf(role.grants()),
          nodesOf(role.grants()),
          hashOf(role.name(), role.description(), role.grants()),
          entry.createIndex(),
          entry.modifyIndex());
    }
  }

  /** A link to a policy or a role. */
  record Link(String id, String name) {}

  /** The permissions that an instance of the service needs. */
  record ServiceIdentity(String serviceName, @OmitEmpty List<String> datacenters) {}

  /** The permissions that the agent of the node needs. */
  record NodeIdentity(String nodeName, String datacenter) {}

  /** The certificates that a policy from a file applies to. */
  record Certificates(
      @OmitEmpty List<String> certnames,
      @OmitEmpty List<String> ppRoles,
      @OmitEmpty List<String> ppAuthRoles) {}

  private static List<Link> policyLinks(AclGrants grants, AclState state) {
    return links(grants.policies(), state.policies(), each -> new Link(each.id(), each.name()));
  }

  private static <T> List<Link> links(
      List<String> ids, Map<String, Versioned<T>> table, Function<T, Link> link) {
    return ids.stream()
        .flatMap(id -> Stream.ofNullable(table.get(id)))
        .map(each -> link.apply(each.value()))
        .toList();
  }

  private static List<ServiceIdentity> servicesOf(AclGrants grants) {
    return grants.services().stream()
        .map(each -> new ServiceIdentity(each.name(), each.datacenters()))
        .toList();
  }

  private static List<NodeIdentity> nodesOf(AclGrants grants) {
    return grants.nodes().stream()
        .map(each -> new NodeIdentity(each.name(), each.datacenter()))
        .toList();
  }

  /** Clients only compare the hash for equality. It does not depend on a secret. */
  private static String hashOf(Object... content) {
    byte[] hash = HexFormat.of().parseHex(AclToken.hash(Arrays.toString(content)));
    return Base64.getEncoder().encodeToString(hash);
  }
}
