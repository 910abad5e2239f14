package io.discovery.migration.verbs;

import io.discovery.command.ApiClient;
import io.discovery.command.JsonValues;
import io.discovery.command.Response;
import io.discovery.document.Value;
import io.discovery.migration.verbs.ImportRun.Outcome;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Imports policies and roles by name, and tokens with their accessors and secrets. What links to a
 * refused policy is refused, too: without a rule that denies, a token would allow more.
 */
final class AclImport {
  static final String LEGACY =
      "legacy tokens: give them policies with `consul acl token update -upgrade-legacy`, and import"
          + " again";

  private static final String MANAGEMENT_POLICY = "00000000-0000-0000-0000-000000000001";
  private static final String BUILT_IN = "00000000-0000-0000-0000-0000000000";
  private static final String POLICIES = "Policies";
  private static final String ROLES = "Roles";
  private static final String INCOMPLETE = "one of its policies or roles is refused";

  private final ImportRun run;

  /** Consul's ids of the policies and roles that are refused. */
  private final Set<String> refused = new HashSet<>();

  private Map<String, Value> policies = Map.of();
  private Map<String, Value> roles = Map.of();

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
    Response answer = run.ours.send("GET", "/v1/acl/policies");
    if (answer.status() == 401) {
      String why = ": ACLs are off here; set acl.enabled (docs/acl.md), and import again";
      state.policies.forEach(each -> run.omitted("policies" + why, JsonValues.text(each, "Name")));
      state.roles.forEach(each -> run.omitted("roles" + why, JsonValues.text(each, "Name")));
      state.tokens.forEach(each -> run.omitted("tokens" + why, name(each)));
      return;
    }
    run.kinds("policies", "roles", "tokens");
    policies = JsonEntries.by("ID", state.policies);
    roles = JsonEntries.by("ID", state.roles);
    // A policy from a file may have the same name, and cannot be changed.
    Map<String, Value> ourPolicies =
        JsonEntries.by(
            "Name",
            list("policies").stream().filter(p -> JsonValues.text(p, "File").isEmpty()).toList());
    state.policies.forEach(each -> policy(each, ourPolicies));
    Map<String, Value> ourRoles = JsonEntries.by("Name", list("roles"));
    state.roles.forEach(each -> role(each, ourRoles));
    Map<String, Value> ourTokens = JsonEntries.by("AccessorID", list("tokens"));
    state.tokens.forEach(each -> token(each, ourTokens, now));
  }

  private List<Value> list(String kind) {
    return JsonValues.items(run.ours.get("/v1/acl/" + kind).json());
  }

  private void policy(Value theirs, Map<String, Value> existing) {
    if (JsonValues.text(theirs, "ID").equals(MANAGEMENT_POLICY)) {
      return;
    }
    UnaryOperator<Value> content =
        of -> JsonEntries.only(of, "Name", "Description", "Rules", "Datacenters");
    String name = JsonValues.text(theirs, "Name");
    Value listed = existing.get(name);
    String path = "/v1/acl/policy" + (listed == null ? "" : "/" + JsonValues.text(listed, "ID"));
    Value wanted = content.apply(theirs);
    Outcome outcome =
        Outcome.of(wanted, listed == null ? null : content.apply(run.ours.get(path).json()));
    if (!run.write("policies", name, outcome, path, wanted)) {
      refused.add(JsonValues.text(theirs, "ID"));
    }
  }

  private void role(Value theirs, Map<String, Value> existing) {
    String name = JsonValues.text(theirs, "Name");
    Value ours = existing.get(name);
    Value wanted = grants(linkedByName(theirs));
    Outcome outcome = Outcome.of(wanted, ours == null ? null : grants(ours));
    String path = "/v1/acl/role" + (ours == null ? "" : "/" + JsonValues.text(ours, "ID"));
    boolean there =
        isComplete(theirs)
            ? run.write("roles", name, outcome, path, wanted)
            : run.count("roles", name, outcome, INCOMPLETE);
    if (!there) {
      refused.add(JsonValues.text(theirs, "ID"));
    }
  }

  private void token(Value theirs, Map<String, Value> existing, long now) {
    String accessor = JsonValues.text(theirs, "AccessorID");
    String name = name(theirs);
    Value ours = existing.get(accessor);
    Value wanted = grants(linkedByName(theirs));
    Outcome outcome = Outcome.of(wanted, ours == null ? null : grants(ours));
    if (!JsonValues.text(theirs, "AuthMethod").isEmpty()) {
      run.omitted("tokens from a login: there are no auth methods", name);
    } else if (!JsonValues.text(theirs, "Rules").isEmpty()) {
      run.omitted(LEGACY, name);
    } else if (isExpired(theirs, now)) {
      run.omitted("tokens that have expired", name);
    } else if (!isComplete(theirs)) {
      run.count("tokens", name, outcome, INCOMPLETE);
    } else if (ours != null || accessor.startsWith(BUILT_IN)) {
      run.write("tokens", name, outcome, "/v1/acl/token/" + ApiClient.encode(accessor), wanted);
    } else {
      create(theirs, wanted);
    }
  }

  private void create(Value theirs, Value grants) {
    String secret = JsonValues.text(theirs, "SecretID");
    if (!secret.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
      String why =
          secret.equals("<hidden>")
              ? "Consul hides the secret; give a management token with -consul-token-file"
              : "the secret is not a UUID; create another token, or for a management token set"
                  + " acl.tokens.initial_management to that secret";
      run.count("tokens", name(theirs), Outcome.NEW, why);
      return;
    }
    Value body = grants;
    for (String key : List.of("AccessorID", "SecretID", "Local", "ExpirationTime")) {
      body = JsonEntries.with(body, key, JsonValues.member(theirs, key));
    }
    String refusal = run.put("/v1/acl/token", body);
    if (!refusal.isEmpty() && isValidHere(secret)) {
      run.omitted("tokens whose secret is already that of another token here", name(theirs));
    } else {
      run.count("tokens", name(theirs), Outcome.NEW, refusal);
    }
  }

  /** So it is if both clusters have the same initial management token in their configuration. */
  private boolean isValidHere(String secret) {
    return run.ours.withToken(secret).send("GET", "/v1/acl/token/self").status() == 200;
  }

  private static String name(Value token) {
    String description = JsonValues.text(token, "Description");
    return JsonValues.text(token, "AccessorID")
        + (description.isEmpty() ? "" : " (" + description + ")");
  }

  private static boolean isExpired(Value token, long now) {
    try {
      OffsetDateTime end = OffsetDateTime.parse(JsonValues.text(token, "ExpirationTime"));
      // The year 1 is Go's time that is not set.
      return end.getYear() > 1 && end.toEpochSecond() <= now / 1000;
    } catch (DateTimeParseException e) {
      // It has no time, or one that the agent refuses.
      return false;
    }
  }

  private boolean isComplete(Value of) {
    return List.of(POLICIES, ROLES).stream()
        .flatMap(key -> JsonValues.items(JsonValues.member(of, key)).stream())
        .noneMatch(link -> refused.contains(JsonValues.text(link, "ID")));
  }

  /** In a snapshot a link has only an id, and stays when its target is deleted. */
  private Value linkedByName(Value of) {
    Value linked = of;
    for (String key : List.of(POLICIES, ROLES)) {
      List<Value> links = new ArrayList<>();
      for (Value link : JsonValues.items(JsonValues.member(of, key))) {
        String id = JsonValues.text(link, "ID");
        Value target = (key.equals(POLICIES) ? policies : roles).get(id);
        if (id.equals(MANAGEMENT_POLICY)) {
          links.add(
              JsonEntries.with(JsonEntries.EMPTY, "Name", JsonEntries.text("global-management")));
        } else if (target != null) {
          links.add(target);
        }
      }
      linked = JsonEntries.with(linked, key, JsonEntries.list(links));
    }
    return linked;
  }

  /** What a role or token says, without ids and in one order. */
  private static Value grants(Value of) {
    Value grants = of;
    for (String key : List.of(POLICIES, ROLES, "ServiceIdentities", "NodeIdentities")) {
      boolean links = key.equals(POLICIES) || key.equals(ROLES);
      List<Value> items =
          JsonValues.items(JsonValues.member(of, key)).stream()
              .map(
                  each ->
                      links
                          ? JsonEntries.only(each, "Name")
                          : JsonEntries.only(
                              each, "ServiceName", "Datacenters", "NodeName", "Datacenter"))
              .sorted(Comparator.comparing(JsonValues::write))
              .toList();
      grants = JsonEntries.with(grants, key, JsonEntries.list(items));
    }
    return JsonEntries.only(
        grants, "Name", "Description", POLICIES, ROLES, "ServiceIdentities", "NodeIdentities");
  }
}
