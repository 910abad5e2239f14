package io.discovery.api.acl;

import io.discovery.api.http.Authentication;
import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.ResponseWriter;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.http.TopicWait;
import io.discovery.api.model.AclJson;
import io.discovery.api.model.AclJson.PolicyJson;
import io.discovery.api.model.AclJson.RoleJson;
import io.discovery.api.model.AclJson.TemplateJson;
import io.discovery.api.model.AclJson.TokenJson;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.backend.access.AccessConfig;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclGrants;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclRole;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclTemplate;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.values.Versioned;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The reading endpoints of {@code /v1/acl}. */
public record AclReads(CatalogAccess catalog) implements Endpoints {
  /** Consul's status and words for an unknown token or policy; clients compare them. */
  private static final ResponseContent NOT_FOUND = ResponseContent.text(403, "ACL not found");

  private static final String NEVER = "0001-01-01T00:00:00Z";

  /** Tokens belong to one datacenter, so replication is always off. */
  private record Replication(
      boolean enabled,
      boolean running,
      String sourceDatacenter,
      String replicationType,
      int replicatedIndex,
      int replicatedRoleIndex,
      int replicatedTokenIndex,
      String lastSuccess,
      String lastError) {
    static final Replication OFF = new Replication(false, false, "", "", 0, 0, 0, NEVER, NEVER);
  }

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/acl/", Route.Scope.CLUSTER)
        .get("token/self", Permission.NONE, this::self, "The token of the request.")
        .read(
            "replication",
            Permission.ACL_READ,
            _ -> read(_ -> Replication.OFF),
            "ACL replication: always off.")
        .read("token/", Permission.ACL_READ, this::token, "A token without its secret.")
        .read("tokens", Permission.ACL_READ, this::tokens, "All ACL tokens.")
        .read("policy/", Permission.ACL_READ, this::policyById, "A policy by id.")
        .read("policy/name/", Permission.ACL_READ, this::policyByName, "A policy by name.")
        .read("policies", Permission.ACL_READ, _ -> read(AclReads::policies), "All ACL policies.")
        .read("role/", Permission.ACL_READ, this::roleById, "A role by id.")
        .read("role/name/", Permission.ACL_READ, this::roleByName, "A role by name.")
        .read("roles", Permission.ACL_READ, this::roles, "All ACL roles.")
        .read("templated-policies", Permission.ACL_READ, _ -> templates(), "All policy templates.")
        .read(
            "templated-policy/name/",
            Permission.ACL_READ,
            this::template,
            "A policy template by name.")
        .post(
            "templated-policy/preview/",
            Permission.ACL_READ,
            this::preview,
            "The policy that a template generates.")
        .read(
            "auth-methods",
            Permission.ACL_READ,
            _ -> read(_ -> List.of()),
            "Auth methods: always empty.")
        .read(
            "binding-rules",
            Permission.ACL_READ,
            _ -> read(_ -> List.of()),
            "Binding rules: always empty.");
  }

  private static CatalogRead read(Function<AclState, Object> body) {
    return new CatalogRead(
        List.of(new Topic.Acls()), CatalogRead.Part.ACLS, snapshot -> body.apply(snapshot.acl()));
  }

  private CatalogRead token(HttpExchange exchange) {
    String id = id(exchange, "token");
    AccessConfig.Acl config = exchange.access().config().acl();
    AclJson.Resolver resolver =
        exchange.query().has("expanded")
            ? new AclJson.Resolver(exchange.node(), config.defaultAllow(), config.downDeny())
            : null;
    return read(state -> {
      Versioned<AclToken> found = state.tokens().get(id);
      return found == null ? NOT_FOUND : TokenJson.of("", found, AclJson.HIDDEN, state, resolver);
    });
  }

  /** The token of the request. It is no {@link CatalogRead}, whose answers clients share. */
  private void self(HttpExchange exchange) {
    TopicWait.then(exchange, catalog, () -> List.of(new Topic.Acls()), () -> answerSelf(exchange));
  }

  private void answerSelf(HttpExchange exchange) {
    PublishedState published = catalog.published();
    AclState state = published.snapshot().acl();
    AclToken token = state.tokenByHash(AclToken.hash(exchange.secret()));
    String shown = Authentication.isSentByClient(exchange) ? exchange.secret() : AclJson.HIDDEN;
    ResponseWriter.describeAll(exchange.response(), published, catalog.lastContactMillis());
    exchange
        .response()
        .putHeader(
            ResponseWriter.INDEX, Long.toString(published.snapshot().indexOf(new Topic.Acls())));
    Versioned<AclToken> found = token == null ? null : state.tokens().get(token.accessorId());
    if (found == null || found.value().isExpired(System.currentTimeMillis())) {
      exchange.answer(NOT_FOUND);
    } else {
      exchange.json(TokenJson.of("", found, shown, state));
    }
  }

  private CatalogRead tokens(HttpExchange exchange) {
    Predicate<AclGrants> selected = selection(exchange.query());
    return read(state ->
        state.tokens().values().stream()
            .filter(each -> selected.test(each.value().grants()))
            .map(each -> TokenJson.of("", each, "", state)));
  }

  private CatalogRead policyById(HttpExchange exchange) {
    String id = id(exchange, "policy");
    return read(state -> policy(state.policy(id)));
  }

  private CatalogRead policyByName(HttpExchange exchange) {
    // Go's client encodes a slash in the name twice.
    String name = exchange.tail("Missing policy name").replace("%2F", "/");
    return read(state -> policy(state.policyByName(name)));
  }

  private static Object policy(@Nullable Versioned<AclPolicy> found) {
    return found == null ? NOT_FOUND : PolicyJson.of(found, /* listed= */ false);
  }

  private static Object policies(AclState state) {
    return state.allPolicies().stream().map(each -> PolicyJson.of(each, /* listed= */ true));
  }

  private CatalogRead roleById(HttpExchange exchange) {
    String id = id(exchange, "role");
    return read(state -> role(state.roles().get(id), state));
  }

  private CatalogRead roleByName(HttpExchange exchange) {
    String name = exchange.tail("Missing role name");
    return read(state -> role(state.roleByName(name), state));
  }

  private static Object role(@Nullable Versioned<AclRole> found, AclState state) {
    return found == null ? ResponseContent.ABSENT : RoleJson.of(found, state);
  }

  private CatalogRead roles(HttpExchange exchange) {
    Predicate<AclGrants> selected = selection(exchange.query());
    return read(state ->
        state.roles().values().stream()
            .filter(each -> selected.test(each.value().grants()))
            .map(each -> RoleJson.of(each, state)));
  }

  private CatalogRead templates() {
    Map<String, TemplateJson> all = new TreeMap<>();
    for (AclTemplate each : AclTemplate.values()) {
      all.put(each.templateName(), TemplateJson.of(each));
    }
    return read(_ -> all);
  }

  private CatalogRead template(HttpExchange exchange) {
    AclTemplate template = templateInPath(exchange);
    return read(_ -> TemplateJson.of(template));
  }

  private void preview(HttpExchange exchange) {
    AclTemplate template = templateInPath(exchange);
    exchange.body(
        HttpLimits.BODY,
        body -> {
          AclPolicy policy = new AclBodies(body, AclState.EMPTY).preview(template);
          exchange.json(PolicyJson.of(policy));
        });
  }

  private static AclTemplate templateInPath(HttpExchange exchange) {
    return AclTemplate.named(exchange.tail("Missing templated policy Name"))
        .orElseThrow(() ->
            HttpProblem.bad(
                "Invalid templated policy Name; see `discovery acl templated-policy list`"));
  }

  private static Predicate<AclGrants> selection(Query query) {
    String policy = query.text("policy").toLowerCase(Locale.ROOT);
    String role = query.text("role").toLowerCase(Locale.ROOT);
    String service = query.text("servicename");
    String authMethod = query.text("authmethod");
    return grants ->
        authMethod.isEmpty()
            && (policy.isEmpty() || grants.policies().contains(policy))
            && (role.isEmpty() || grants.roles().contains(role))
            && (service.isEmpty()
                || grants.templated().stream()
                    .anyMatch(each ->
                        each.template() == AclTemplate.SERVICE && each.name().equals(service)));
  }

  private static String id(HttpExchange exchange, String kind) {
    return exchange.tail("Missing " + kind + " ID").toLowerCase(Locale.ROOT);
  }
}
