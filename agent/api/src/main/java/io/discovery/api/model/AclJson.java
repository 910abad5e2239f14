package io.discovery.api.model;

import io.discovery.api.json.Json.NullIfEmpty;
import io.discovery.api.json.Json.OmitEmpty;
import io.discovery.catalog.acl.AclGrants;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclRole;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclTemplate;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.catalog.values.Versioned;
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
   * @param expandedPolicies with {@code ?expanded}, like all that follow: the policies of the token
   *     and of its roles, and those that their identities and templates generate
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
      @OmitEmpty List<TemplatedPolicy> templatedPolicies,
      boolean local,
      @OmitEmpty String expirationTime,
      String createTime,
      String hash,
      long createIndex,
      long modifyIndex,
      @NullIfEmpty Optional<List<PolicyJson>> expandedPolicies,
      @NullIfEmpty Optional<List<RoleJson>> expandedRoles,
      @NullIfEmpty Optional<List<String>> namespaceDefaultPolicyIds,
      @NullIfEmpty Optional<List<String>> namespaceDefaultRoleIds,
      @OmitEmpty String agentACLDefaultPolicy,
      @OmitEmpty String agentACLDownPolicy,
      @OmitEmpty String resolvedByAgent) {
    public static TokenJson of(
        String id, Versioned<AclToken> entry, String secret, AclState state) {
      return of(id, entry, secret, state, null);
    }

    /** A token, which is expanded if there is a resolver. */
    public static TokenJson of(
        String id,
        Versioned<AclToken> entry,
        String secret,
        AclState state,
        @Nullable Resolver resolver) {
      Optional<Resolver> expanded = Optional.ofNullable(resolver);
      AclToken token = entry.value();
      AclGrants grants = token.grants();
      boolean anonymous = !secret.isEmpty() && token.accessorId().equals(AclToken.ANONYMOUS_ID);
      return new TokenJson(
          id,
          token.accessorId(),
          anonymous ? AclToken.ANONYMOUS_SECRET : secret,
          token.description(),
          policyLinks(grants, state),
          linked(grants.roles(), state.roles()::get)
              .map(role -> new Link(role.value().id(), role.value().name()))
              .toList(),
          servicesOf(grants),
          nodesOf(grants),
          templatesOf(grants),
          token.local(),
          token.expiresAt() == 0 ? "" : Instant.ofEpochMilli(token.expiresAt()).toString(),
          Instant.ofEpochMilli(token.createdAt()).toString(),
          hashOf(token.description(), grants, token.local()),
          entry.createIndex(),
          entry.modifyIndex(),
          expanded.map(_ -> policiesOf(state.grantsOf(token), state)),
          expanded.map(_ ->
              linked(grants.roles(), state.roles()::get)
                  .map(role -> RoleJson.of(role, state))
                  .toList()),
          expanded.map(_ -> List.of()),
          expanded.map(_ -> List.of()),
          expanded.map(by -> by.defaultAllow() ? "allow" : "deny").orElse(""),
          expanded.map(by -> by.downDeny() ? "deny" : "extend-cache").orElse(""),
          expanded.map(Resolver::node).orElse(""));
    }
  }

  /** The server that expands a token, and its configuration. */
  record Resolver(String node, boolean defaultAllow, boolean downDeny) {}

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
    /** A policy that is generated, not stored. */
    public static PolicyJson of(AclPolicy policy) {
      return of(new Versioned<>(policy, 0, 0), /* listed= */ false);
    }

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
      @OmitEmpty List<TemplatedPolicy> templatedPolicies,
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
          templatesOf(role.grants()),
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

  /** A template with its variables, on a token or a role. */
  record TemplatedPolicy(
      String templateName,
      @OmitEmpty Map<String, String> templateVariables,
      @OmitEmpty List<String> datacenters) {
    private static final String VARIABLE = "name";

    /** With a value of the only variable, or an empty one. */
    public static TemplatedPolicy of(String template, String name, List<String> datacenters) {
      return new TemplatedPolicy(
          template, name.isEmpty() ? Map.of() : Map.of(VARIABLE, name), datacenters);
    }

    /** The value of the variable, whose name Consul spells in both cases; empty if it has none. */
    public String variable() {
      return templateVariables.getOrDefault(VARIABLE, templateVariables.getOrDefault("Name", ""));
    }
  }

  /**
   * A template.
   *
   * @param schema JSON Schema of its variables; empty if it has none
   */
  record TemplateJson(String templateName, String schema, String template, String description) {
    private static final String SCHEMA =
        """
        {"type": "object", "properties": {"name": {"type": "string", "minLength": 1}}, \
        "required": ["name"]}\
        """;

    public static TemplateJson of(AclTemplate template) {
      return new TemplateJson(
          template.templateName(),
          template.needsName() ? SCHEMA : "",
          AclRule.text(template.rules("{{.Name}}")),
          template.description());
    }
  }

  /** The certificates that a policy from a file applies to. */
  record Certificates(
      @OmitEmpty List<String> certnames,
      @OmitEmpty List<String> ppRoles,
      @OmitEmpty List<String> ppAuthRoles) {}

  private static List<Link> policyLinks(AclGrants grants, AclState state) {
    return linked(grants.policies(), state::policy)
        .map(each -> new Link(each.value().id(), each.value().name()))
        .toList();
  }

  private static <T> Stream<Versioned<T>> linked(
      List<String> ids, Function<String, @Nullable Versioned<T>> table) {
    return ids.stream().flatMap(id -> Stream.ofNullable(table.apply(id)));
  }

  private static List<PolicyJson> policiesOf(List<AclGrants> sources, AclState state) {
    List<String> ids =
        sources.stream().flatMap(each -> each.policies().stream()).distinct().toList();
    return Stream.concat(
            linked(ids, state::policy).map(each -> PolicyJson.of(each, /* listed= */ false)),
            sources.stream()
                .flatMap(each -> each.templated().stream())
                .distinct()
                .map(each -> PolicyJson.of(each.policy())))
        .toList();
  }

  private static List<TemplatedPolicy> templatesOf(AclGrants grants) {
    return grants.templates().stream()
        .map(each ->
            TemplatedPolicy.of(each.template().templateName(), each.name(), each.datacenters()))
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
