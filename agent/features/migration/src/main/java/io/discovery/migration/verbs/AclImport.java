package io.discovery.migration.verbs;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.api.model.AclJson.Link;
import io.discovery.api.model.AclJson.TemplatedPolicy;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.migration.verbs.ConsulState.Grantee;
import io.discovery.migration.verbs.ConsulState.Policy;
import io.discovery.migration.verbs.ImportRun.Outcome;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Imports policies and roles by name, and tokens with their accessors and secrets. What links to a
 * refused policy is refused, too: without a rule that denies, a token would allow more.
 */
final class AclImport {
  static final String LEGACY =
      "legacy tokens: give them policies with `consul acl token update -upgrade-legacy`, and import"
          + " again";

  /** The names of the policies that both sides have under the same id. */
  private static final Map<String, String> BUILT_IN_POLICIES =
      Map.of(
          AclPolicy.MANAGEMENT_ID,
          "global-management",
          AclPolicy.READ_ONLY_ID,
          AclPolicy.READ_ONLY_NAME);

  private static final String BUILT_IN = "00000000-0000-0000-0000-0000000000";
  private static final String INCOMPLETE =
      "each is refused because one of its policies or roles is refused";

  private record Rules(String name, String description, String rules, List<String> datacenters) {
    static Rules of(Policy of) {
      return new Rules(of.name(), of.description(), of.rules(), of.datacenters());
    }
  }

  private final ImportRun run;

  /** Consul's ids of the policies and roles that are refused. */
  private final Set<String> refused = new HashSet<>();

  /** The names of Consul's policies and roles by id. */
  private final Map<String, String> names = new HashMap<>(BUILT_IN_POLICIES);

  AclImport(ImportRun run) {
    this.run = run;
  }

  /**
   * @param now ms since the epoch
   */
  void copy(ConsulState state, long now) {
    if (state.tokens.isEmpty() && state.policies.isEmpty()) {
      return;
    }
    // The list of policies would not tell: it is also answered while ACLs are off.
    if (run.ours.send("GET", "/v1/acl/roles").status() == 401) {
      String why =
          ": ACLs are off in discovery; set acl.enabled (docs/operate/acl.md), and import"
              + " again";
      state.policies.forEach(each -> run.omitted("policies" + why, each.name()));
      state.roles.forEach(each -> run.omitted("roles" + why, each.name()));
      state.tokens.forEach(each -> run.omitted("tokens" + why, name(each)));
      return;
    }
    run.kinds("policies", "roles", "tokens");
    state.policies.forEach(each -> names.putIfAbsent(each.id(), each.name()));
    state.roles.forEach(each -> names.put(each.id(), each.name()));
    // A policy from a file may have the same name, and cannot be changed.
    Map<String, Policy> ourPolicies =
        ImportRun.by(
            Policy::name,
            run.ours.get("/v1/acl/policies").list(Policy.class).stream()
                .filter(each -> each.file().isEmpty())
                .toList());
    state.policies.forEach(each -> policy(each, ourPolicies.get(each.name())));
    Map<String, Grantee> ourRoles = ImportRun.by(Grantee::name, list("roles"));
    state.roles.forEach(each -> role(each, ourRoles.get(each.name())));
    Map<String, Grantee> ourTokens = ImportRun.by(Grantee::accessorId, list("tokens"));
    state.tokens.forEach(each -> token(each, ourTokens.get(each.accessorId()), now));
  }

  private List<Grantee> list(String kind) {
    return run.ours.get("/v1/acl/" + kind).list(Grantee.class);
  }

  private void policy(Policy theirs, @Nullable Policy listed) {
    if (BUILT_IN_POLICIES.containsKey(theirs.id())) {
      return;
    }
    String path = "/v1/acl/policy" + (listed == null ? "" : "/" + listed.id());
    Rules ours = listed == null ? null : run.ours.get(path).as(Rules.class);
    Rules wanted = Rules.of(theirs);
    if (!run.write("policies", theirs.name(), Outcome.of(wanted, ours), path, wanted)) {
      refused.add(theirs.id());
    }
  }

  private void role(Grantee theirs, @Nullable Grantee ours) {
    String name = theirs.name();

    Map<String, Object> wanted = grants(theirs, link -> names.get(link.id()));
    Outcome outcome = Outcome.of(wanted, ours == null ? null : grants(ours, Link::name));
    String path = "/v1/acl/role" + (ours == null ? "" : "/" + ours.id());
    boolean there =
        isComplete(theirs)
            ? run.write("roles", name, outcome, path, wanted)
            : run.count("roles", name, outcome, INCOMPLETE);
    if (!there) {
      refused.add(theirs.id());
    }
  }

  private void token(Grantee theirs, @Nullable Grantee ours, long now) {
    String accessor = theirs.accessorId();
    String name = name(theirs);
    String path = "/v1/acl/token/" + PercentEncoding.encode(accessor);
    Map<String, Object> wanted = grants(theirs, link -> names.get(link.id()));
    Outcome outcome = Outcome.of(wanted, ours == null ? null : grants(ours, Link::name));
    if (!theirs.authMethod().isEmpty()) {
      run.omitted("tokens from a login: auth methods are not supported", name);
    } else if (!theirs.rules().isEmpty()) {
      run.omitted(LEGACY, name);
    } else if (isExpired(theirs, now)) {
      run.omitted("tokens that have expired", name);
    } else if (!isComplete(theirs)) {
      run.count("tokens", name, outcome, INCOMPLETE);
    } else if (accessor.startsWith(BUILT_IN) && (ours == null || grantsNothing(ours))) {
      run.replace("tokens", name, outcome, path, wanted);
    } else if (ours != null) {
      run.write("tokens", name, outcome, path, wanted);
    } else {
      create(theirs, wanted);
    }
  }

  private static boolean grantsNothing(Grantee token) {
    return Set.of("Description").containsAll(grants(token, Link::name).keySet());
  }

  private void create(Grantee theirs, Map<String, Object> grants) {
    String secret = theirs.secretId();
    if (!secret.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
      String why =
          secret.equals("<hidden>")
              ? "Consul hides the token's SecretID; give a management token with -consul-token-file"
              : "the secret is not a UUID; create a new token instead. To keep using a management"
                  + " token, put its secret in acl.tokens.initial_management";
      run.count("tokens", name(theirs), Outcome.NEW, why);
      return;
    }
    Map<String, Object> body = new HashMap<>(grants);
    body.putAll(
        Map.of("AccessorID", theirs.accessorId(), "SecretID", secret, "Local", theirs.local()));
    if (!theirs.expirationTime().isEmpty()) {
      body.put("ExpirationTime", theirs.expirationTime());
    }
    String refusal = run.put("/v1/acl/token", Json.write(body));
    if (!refusal.isEmpty() && isValidHere(secret)) {
      run.omitted(
          "tokens whose secret is already used by another token in discovery", name(theirs));
    } else {
      run.count("tokens", name(theirs), Outcome.NEW, refusal);
    }
  }

  /** So it is if both clusters have the same initial management token in their configuration. */
  private boolean isValidHere(String secret) {
    return run.ours.withToken(secret).send("GET", "/v1/acl/token/self").status() == 200;
  }

  private static String name(Grantee token) {
    String description = token.description();
    return token.accessorId() + (description.isEmpty() ? "" : " (" + description + ")");
  }

  private static boolean isExpired(Grantee token, long now) {
    try {
      OffsetDateTime end = OffsetDateTime.parse(token.expirationTime());
      // The year 1 is Go's time that is not set.
      return end.getYear() > 1 && end.toEpochSecond() <= now / 1000;
    } catch (DateTimeParseException e) {
      // It has no time, or one that the agent refuses.
      return false;
    }
  }

  private boolean isComplete(Grantee of) {
    return Stream.concat(of.policies().stream(), of.roles().stream())
        .noneMatch(link -> refused.contains(link.id()));
  }

  /**
   * What a role or token says, without ids and in one order.
   *
   * @param name of the target of a link, or null. In a snapshot a link has only an id, and stays
   *     when its target is deleted
   */
  private static Map<String, Object> grants(Grantee of, Function<Link, @Nullable String> name) {
    Map<String, Object> grants = new HashMap<>();
    grants.put("Name", of.name());
    grants.put("Description", of.description());
    grants.put("Policies", byName(of.policies(), name));
    grants.put("Roles", byName(of.roles(), name));
    grants.put("ServiceIdentities", sorted(of.serviceIdentities().stream()));
    grants.put("NodeIdentities", sorted(of.nodeIdentities().stream()));
    grants.put(
        "TemplatedPolicies",
        sorted(
            of.templatedPolicies().stream()
                .map(each ->
                    TemplatedPolicy.of(each.templateName(), each.variable(), each.datacenters()))));
    grants.values().removeAll(List.of("", List.of()));
    return grants;
  }

  private static List<Link> byName(List<Link> links, Function<Link, @Nullable String> name) {
    return sorted(
        links.stream()
            .flatMap(each -> Stream.ofNullable(name.apply(each)))
            .map(each -> new Link("", each)));
  }

  private static <T> List<T> sorted(Stream<T> records) {
    return records.sorted(Comparator.comparing(Object::toString)).toList();
  }
}
