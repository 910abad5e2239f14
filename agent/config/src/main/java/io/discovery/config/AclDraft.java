package io.discovery.config;

import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AgentTokens;
import io.discovery.catalog.AclToken;
import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.Value;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The key {@code acl}, and its forms of before Consul 1.4, while they are read. */
final class AclDraft {
  private final Map<AgentTokens.Kind, String> tokens = new EnumMap<>(AgentTokens.Kind.class);
  private boolean enabled;
  private boolean defaultAllow = true;
  private boolean denyWithoutLeader;
  private boolean keyList;
  private boolean persist;
  private Duration tokenTtl = Duration.ofSeconds(30);
  private String initialManagement = "";

  void read(Fields fields) {
    // Empty values and false were always accepted for these keys.
    enabled |= !text(fields, "acl_datacenter").isEmpty();
    policies(fields, "acl_default_policy", "acl_down_policy", "acl_ttl");
    keyList =
        isSet(fields, "acl_enable_key_list_policy")
            ? fields.bool("acl_enable_key_list_policy", keyList)
            : keyList;
    initialManagement = secret(fields, "acl_master_token", initialManagement);
    token(fields, "acl_token", AgentTokens.Kind.DEFAULT);
    token(fields, "acl_agent_token", AgentTokens.Kind.AGENT);
    token(fields, "acl_agent_master_token", AgentTokens.Kind.AGENT_RECOVERY);
    Fields acl =
        isSet(fields, "acl") || fields.raw("acl") instanceof Value.Obj ? fields.child("acl") : null;
    if (acl == null) {
      return;
    }
    enabled = acl.bool("enabled", enabled);
    policies(acl, "default_policy", "down_policy", "token_ttl");
    keyList = acl.bool("enable_key_list_policy", keyList);
    persist = acl.bool("enable_token_persistence", persist);
    Fields given = isSet(acl, "tokens") ? acl.child("tokens") : null;
    if (given != null) {
      tokens(given);
    }
    IgnoredKeys.accept(acl);
    acl.finish();
  }

  private static boolean isSet(Fields fields, String key) {
    Value value = fields.known(List.of(key)).raw(key);
    return value != null && !ConfigDraft.empty(value);
  }

  private static String text(Fields fields, String key) {
    return isSet(fields, key) ? fields.text(key, "") : "";
  }

  private void policies(Fields fields, String defaultKey, String downKey, String ttlKey) {
    switch (text(fields, defaultKey).toLowerCase(Locale.ROOT)) {
      case "" -> {}
      case "allow" -> defaultAllow = true;
      case "deny" -> defaultAllow = false;
      default -> fields.refuse(defaultKey, "is not a policy", "write allow or deny");
    }
    switch (text(fields, downKey).toLowerCase(Locale.ROOT)) {
      case "" -> {}
      case "extend-cache", "async-cache" -> denyWithoutLeader = false;
      case "deny" -> denyWithoutLeader = true;
      case "allow" ->
          fields.notice(
              downKey,
              "has no effect: without a leader, the last known policies apply",
              "write extend-cache");
      default -> fields.refuse(downKey, "is not a policy", "write extend-cache or deny");
    }
    tokenTtl = isSet(fields, ttlKey) ? GossipDraft.positive(fields, ttlKey, tokenTtl) : tokenTtl;
  }

  private void tokens(Fields given) {
    initialManagement =
        secret(given, "initial_management", secret(given, "master", initialManagement));
    token(given, "agent_master", AgentTokens.Kind.AGENT_RECOVERY);
    for (AgentTokens.Kind kind : AgentTokens.Kind.values()) {
      token(given, kind.name().toLowerCase(Locale.ROOT), kind);
    }
    IgnoredKeys.accept(given);
    given.finish();
  }

  private void token(Fields fields, String key, AgentTokens.Kind kind) {
    String secret = secret(fields, key, "");
    if (!secret.isEmpty()) {
      tokens.put(kind, secret);
    }
  }

  private static String secret(Fields fields, String key, String before) {
    String secret = isSet(fields, key) ? SecretFields.text(fields, key).reveal().strip() : "";
    if (!AgentTokens.isWellFormed(secret) || secret.equals(AclToken.LOCAL_SECRET)) {
      fields.refuse(
          key,
          "is not the secret of a token",
          "write the token's SecretID, a UUID as uuidgen prints it");
    }
    return secret.isEmpty() || secret.equals(AclToken.ANONYMOUS_SECRET) ? before : secret;
  }

  Duration maxStale(Duration configured) {
    return enabled && denyWithoutLeader ? tokenTtl : configured;
  }

  AccessConfig.Acl finish() {
    return new AccessConfig.Acl(
        enabled, defaultAllow, keyList, persist, initialManagement, Map.copyOf(tokens));
  }
}
