package io.discovery.api.acl;

import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.model.AclJson;
import io.discovery.api.model.ExternalDefinition;
import io.discovery.catalog.acl.AclGrants;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclRole;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclTemplate;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.catalog.values.Versioned;
import io.discovery.document.DocumentException;
import io.discovery.document.Durations;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Position;
import io.discovery.document.Problems;
import io.discovery.document.SecretFields;
import io.discovery.document.Value;
import io.discovery.localstate.policy.RuleReader;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Reads the bodies of ACL requests. Unknown keys are refused, as in Consul: a misspelled {@code
 * ExpirationTTL} must not create a permanent token.
 */
final class AclBodies {
  /** Longest description, characters: a paragraph. */
  private static final int MAX_DESCRIPTION = 1024;

  /** Longest rule text, characters. With the parsed rules it fits into one log entry. */
  private static final int MAX_RULES_TEXT = 256 << 10;

  private static final int MAX_POLICY_NAME = 128;
  private static final int MAX_NAME = 256;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]+");
  private static final Pattern POLICY_NAME =
      Pattern.compile("(?!(?i)" + AclPolicy.BUILT_IN_PREFIX + ")[\\w-]+(/[\\w-]*)?");
  private static final String RESERVED_IDS = "00000000-0000-0000-0000-0000000000";

  /** Go's clients send this for a time that is not set. */
  private static final String ZERO_TIME = "0001-01-01T00:00:00Z";

  /** Members of responses that clients send back in updates. */
  private static final List<String> READ_ONLY =
      List.of("Hash", "CreateIndex", "ModifyIndex", "CreateTime");

  /** Members of a token that the body of a clone may have without any effect. */
  private static final List<String> NOT_CLONED =
      List.of(
          "AccessorID",
          "SecretID",
          "Name",
          "Local",
          "Rules",
          "AuthMethod",
          "Policies",
          "Roles",
          "ServiceIdentities",
          "NodeIdentities",
          "TemplatedPolicies");

  private final Fields fields;
  private final AclState state;

  /** Parses a body, which may be empty; names of policies and roles refer to the state. */
  AclBodies(byte[] body, AclState state) {
    this.state = state;
    try {
      Value.Obj object =
          JsonDocument.readRequestObject(BodyProblems.SOURCE, BodyProblems.orEmpty(body));
      fields = Fields.of(object, new Problems(BodyProblems.SOURCE)).known(READ_ONLY);
    } catch (DocumentException e) {
      // The parser's message may quote a secret.
      Position at = e.problem().at();
      throw HttpProblem.bad(
          "%s:%d:%d: invalid JSON, or a field appears twice; send one JSON object"
              .formatted(BodyProblems.SOURCE, at.line(), at.column()));
    }
    for (String key : List.of("Namespace", "Partition")) {
      if (!fields.text(key, "").isEmpty()) {
        fields.refuse(key, "is not supported", "leave it out");
      }
    }
  }

  /** Returns the value if the body had no problems; refuses the request otherwise. */
  <T> T checked(T value) {
    fields.finish();
    if (!fields.problems().none()) {
      throw BodyProblems.of(fields.problems().all());
    }
    return value;
  }

  /**
   * @param id from the path; empty for a new policy
   */
  AclPolicy policy(String id) {
    String text = bounded("Rules", MAX_RULES_TEXT);
    Problems inRules = new Problems("Rules");
    List<AclRule> rules = RuleReader.read(text, inRules);
    if (!inRules.none()) {
      throw HttpProblem.bad(
          "Failed to parse ACL rules: " + BodyProblems.of(inRules.all()).responseText());
    }
    Versioned<AclPolicy> old = state.policy(id);
    if (old != null && (old.value().isFromFile() || id.equals(AclPolicy.READ_ONLY_ID))) {
      // The catalog refuses the update with the reason, which says more than an invalid key.
      return old.value();
    }
    return checked(
        new AclPolicy(
            id("ID", id),
            name(
                POLICY_NAME,
                MAX_POLICY_NAME,
                ", and at most one \"/\"; the prefix \"builtin/\" is reserved"),
            description(),
            text,
            rules,
            GrantsReader.datacenters(fields),
            CertificateSelector.NONE,
            ""));
  }

  /**
   * @param id from the path; empty for a new role
   */
  AclRole role(String id) {
    return checked(
        new AclRole(
            id("ID", id),
            name(NAME, MAX_NAME, ""),
            description(),
            new GrantsReader(fields, state).ofRole()));
  }

  /** The policy that a template generates from the variables in the body. */
  AclPolicy preview(AclTemplate template) {
    return checked(GrantsReader.templated(template, fields, List.of())).policy();
  }

  AclToken newToken(String secret, long now) {
    String accessor = uuidOrRandom("AccessorID").toLowerCase(Locale.ROOT);
    if (secret.equalsIgnoreCase(accessor)
        || state.tokens().containsKey(secret.toLowerCase(Locale.ROOT))
        || state.tokenByHash(AclToken.hash(accessor)) != null) {
      fields.refuse(
          "SecretID",
          "no UUID can be both an AccessorID and a SecretID, because AccessorIDs are public",
          "use different UUIDs");
    }
    return checked(
        new AclToken(
            accessor,
            AclToken.hash(secret),
            description(),
            tokenGrants(),
            fields.bool("Local", false),
            now,
            expiration(now)));
  }

  AclToken updatedToken(AclToken old) {
    id("AccessorID", old.accessorId());
    String secret = SecretFields.text(fields, "SecretID").reveal();
    unchanged(
        "SecretID",
        secret.isEmpty()
            || secret.equals(AclJson.HIDDEN)
            || AclToken.hash(secret).equals(old.secretHash()));
    unchanged("Local", fields.bool("Local", old.local()) == old.local());
    unchangedExpiration(old);
    return checked(old.with(description(), tokenGrants()));
  }

  private void unchangedExpiration(AclToken old) {
    unchanged("ExpirationTTL", ExternalDefinition.time(fields, "ExpirationTTL").isZero());
    unchanged("ExpirationTime", expirationTime().orElse(old.expiresAt()) == old.expiresAt());
  }

  AclToken clonedToken(AclToken old, String secret, long now) {
    // Go's client sends a whole token in which only the description is set.
    fields.known(NOT_CLONED);
    unchangedExpiration(old);
    String description = description();
    AclGrants grants = old.grants();
    AclGrants existing =
        grants.withLinks(
            grants.policies().stream().filter(id -> state.policy(id) != null).toList(),
            grants.roles().stream().filter(state.roles()::containsKey).toList());
    return checked(
        new AclToken(
            UUID.randomUUID().toString(),
            AclToken.hash(secret),
            description.isEmpty() ? old.description() : description,
            existing,
            old.local(),
            now,
            old.expiresAt()));
  }

  /** The UUID under the key, or a random one. This also excludes the reserved secrets. */
  String uuidOrRandom(String key) {
    String given = SecretFields.text(fields, key).reveal();
    if (given.isEmpty()) {
      return UUID.randomUUID().toString();
    }
    if (!BodyProblems.isUuid(given) || given.startsWith(RESERVED_IDS)) {
      fields.refuse(key, "is not a valid UUID, or is reserved", "leave it out to get a random one");
    }
    return given;
  }

  private void unchanged(String key, boolean same) {
    if (!same) {
      fields.refuse(key, "cannot be changed", "create another token");
    }
  }

  private String id(String key, String fromPath) {
    String given = SecretFields.text(fields, key).reveal();
    if (!given.isEmpty() && !given.equalsIgnoreCase(fromPath)) {
      fields.refuse(
          key,
          fromPath.isEmpty()
              ? "is assigned by the servers"
              : "must be the ID from the URL path, not this value",
          "leave it out");
    }
    return fromPath.isEmpty() ? UUID.randomUUID().toString() : fromPath;
  }

  private String name(Pattern form, int maxLength, String more) {
    String name = fields.text("Name", "");
    if (name.length() > maxLength || !form.matcher(name).matches()) {
      fields.refuse(
          "Name",
          name.isEmpty() ? "is missing" : "is invalid",
          "write up to " + maxLength + " letters, digits, - and _" + more);
    }
    return name;
  }

  private String description() {
    return bounded("Description", MAX_DESCRIPTION);
  }

  private String bounded(String key, int maxLength) {
    String text = fields.text(key, "");
    if (text.length() > maxLength) {
      fields.refuse(key, "is longer than " + maxLength + " characters", "shorten it");
      return "";
    }
    return text;
  }

  private long expiration(long now) {
    Duration ttl = ExternalDefinition.time(fields, "ExpirationTTL");
    OptionalLong time = expirationTime();
    if (time.isEmpty()) {
      return ttl.isZero() ? 0 : now + ttl.toMillis();
    }
    if (!ttl.isZero()) {
      fields.refuse("ExpirationTTL", "is set together with ExpirationTime", "keep one of the two");
    }
    if (time.getAsLong() <= now || time.getAsLong() - now > Durations.LONGEST.toMillis()) {
      fields.refuse(
          "ExpirationTime",
          "is not within the next ten years",
          "write a time within that period, or use ExpirationTTL");
    }
    return time.getAsLong();
  }

  private OptionalLong expirationTime() {
    String text = fields.text("ExpirationTime", "");
    try {
      return text.isEmpty() || text.equals(ZERO_TIME)
          ? OptionalLong.empty()
          : OptionalLong.of(OffsetDateTime.parse(text).toInstant().toEpochMilli());
    } catch (DateTimeParseException | ArithmeticException e) {
      fields.refuse("ExpirationTime", "is not a time", "write it like 2030-01-31T12:00:00Z");
      return OptionalLong.empty();
    }
  }

  private AclGrants tokenGrants() {
    for (String key : List.of("Rules", "Type", "AuthMethod", "AuthMethodNamespace", "Name")) {
      if (!fields.text(key, "").isEmpty()) {
        fields.refuse(
            key,
            "is not supported for tokens",
            key.equals("Name") ? "use Description" : "create a policy and list it in \"Policies\"");
      }
    }
    return new GrantsReader(fields, state).ofToken();
  }
}
