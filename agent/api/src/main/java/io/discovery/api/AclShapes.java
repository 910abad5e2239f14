package io.discovery.api;

import io.discovery.catalog.AclGrants;
import io.discovery.catalog.AclPolicy;
import io.discovery.catalog.AclRole;
import io.discovery.catalog.AclState;
import io.discovery.catalog.AclToken;
import io.discovery.catalog.Versioned;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes tokens, policies and roles in Consul's JSON. Links to deleted objects are left out. */
final class AclShapes {
  /** Consul's placeholder for a secret that the client may not see. */
  static final String HIDDEN = "<hidden>";

  private AclShapes() {}

  /**
   * Writes the members of a token, without the braces.
   *
   * @param secret empty in lists, which have no such member
   */
  static JsonText tokenMembers(
      JsonText out, Versioned<AclToken> entry, String secret, AclState state) throws IOException {
    AclToken token = entry.value();
    out.text("AccessorID", token.accessorId());
    if (!secret.isEmpty()) {
      out.text(
          "SecretID",
          token.accessorId().equals(AclToken.ANONYMOUS_ID) ? AclToken.ANONYMOUS_SECRET : secret);
    }
    out.text("Description", token.description());
    grants(out, token.grants(), state);
    out.flag("Local", token.local());
    if (token.expiresAt() != 0) {
      out.text("ExpirationTime", Instant.ofEpochMilli(token.expiresAt()).toString());
    }
    out.text("CreateTime", Instant.ofEpochMilli(token.createdAt()).toString());
    return version(out, entry, List.of(token.description(), token.grants(), token.local()));
  }

  static JsonText token(JsonText out, Versioned<AclToken> entry, String secret, AclState state)
      throws IOException {
    return tokenMembers(out.object(), entry, secret, state).end();
  }

  /**
   * @param listed whether the policy is an element of a list, which has no rules
   */
  static JsonText policy(JsonText out, Versioned<AclPolicy> entry, boolean listed)
      throws IOException {
    AclPolicy policy = entry.value();
    out.object()
        .text("ID", policy.id())
        .text("Name", policy.name())
        .text("Description", policy.description());
    if (!listed) {
      out.text("Rules", policy.text());
    } else if (policy.datacenters().isEmpty()) {
      out.name("Datacenters").none();
    }
    optionalTexts(out, "Datacenters", policy.datacenters());
    if (policy.isFromFile()) {
      out.text("File", policy.file()).name("Certificates").object();
      optionalTexts(out, "Certnames", policy.certificates().certnames());
      optionalTexts(out, "PPRoles", policy.certificates().roles());
      optionalTexts(out, "PPAuthRoles", policy.certificates().authRoles());
      out.end();
    }
    return version(
            out,
            entry,
            List.of(
                policy.name(),
                policy.description(),
                policy.text(),
                policy.datacenters(),
                policy.certificates()))
        .end();
  }

  static JsonText role(JsonText out, Versioned<AclRole> entry, AclState state) throws IOException {
    AclRole role = entry.value();
    out.object()
        .text("ID", role.id())
        .text("Name", role.name())
        .text("Description", role.description());
    grants(out, role.grants(), state);
    return version(out, entry, List.of(role.name(), role.description(), role.grants())).end();
  }

  private static void grants(JsonText out, AclGrants grants, AclState state) throws IOException {
    objects(
        out,
        "Policies",
        existing(grants.policies(), state.policies()),
        each -> out.text("ID", each.id()).text("Name", each.name()));
    objects(
        out,
        "Roles",
        existing(grants.roles(), state.roles()),
        each -> out.text("ID", each.id()).text("Name", each.name()));
    objects(
        out,
        "ServiceIdentities",
        grants.services(),
        each ->
            optionalTexts(out.text("ServiceName", each.name()), "Datacenters", each.datacenters()));
    objects(
        out,
        "NodeIdentities",
        grants.nodes(),
        each -> out.text("NodeName", each.name()).text("Datacenter", each.datacenter()));
  }

  private static <T> List<T> existing(List<String> ids, Map<String, Versioned<T>> table) {
    return ids.stream()
        .flatMap(id -> Stream.ofNullable(table.get(id)))
        .map(Versioned::value)
        .toList();
  }

  private static <T> void objects(
      JsonText out, String key, List<T> items, HttpExchange.Callback<T> members)
      throws IOException {
    if (!items.isEmpty()) {
      out.name(key).list();
      for (T each : items) {
        out.object();
        members.accept(each);
        out.end();
      }
      out.endList();
    }
  }

  private static void optionalTexts(JsonText out, String key, List<String> texts)
      throws IOException {
    if (!texts.isEmpty()) {
      out.texts(key, texts);
    }
  }

  /** Clients only compare the hash for equality. It does not depend on a secret. */
  private static JsonText version(JsonText out, Versioned<?> entry, List<?> content)
      throws IOException {
    return out.base64("Hash", HexFormat.of().parseHex(AclToken.hash(content.toString())))
        .number("CreateIndex", entry.createIndex())
        .number("ModifyIndex", entry.modifyIndex());
  }
}
