package io.discovery.api;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.AclGrants;
import io.discovery.catalog.AclPolicy;
import io.discovery.catalog.AclRole;
import io.discovery.catalog.AclState;
import io.discovery.catalog.AclToken;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import io.discovery.raft.ReadConsistency;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The reading endpoints of {@code /v1/acl}. */
final class AclReads {
  /** Consul's status and words for an unknown token or policy; clients compare them. */
  private static final ResponseContent NOT_FOUND = ResponseContent.text(403, "ACL not found");

  private static final String NEVER = "0001-01-01T00:00:00Z";

  private final CatalogAccess catalog;

  AclReads(CatalogAccess catalog) {
    this.catalog = catalog;
  }

  private interface Body {
    ResponseContent of(AclState state, JsonText out) throws IOException;
  }

  private static CatalogRead read(Body body) {
    return new CatalogRead(
        List.of(new Topic.Acls()),
        CatalogRead.Part.ACLS,
        (snapshot, out) -> body.of(snapshot.acl(), out));
  }

  static CatalogRead token(HttpExchange exchange) {
    String id = id(exchange, "token");
    return read((state, out) -> token(out, state.tokens().get(id), AclShapes.HIDDEN, state));
  }

  private static ResponseContent token(
      JsonText out, @Nullable Versioned<AclToken> found, String secret, AclState state)
      throws IOException {
    return found == null
        ? NOT_FOUND
        : ResponseContent.json(AclShapes.token(out, found, secret, state));
  }

  /** The token of the request. It is no {@link CatalogRead}, whose answers clients share. */
  void self(HttpExchange exchange) throws IOException {
    ReadOptions options = ReadOptions.of(exchange.query());
    switch (options.consistency()) {
      case STALE -> awaitSelf(exchange, options.index());
      case LEADER, CACHED ->
          exchange.after(
              catalog.current(ReadConsistency.LEASE), _ -> awaitSelf(exchange, options.index()));
      case CONSISTENT ->
          exchange.after(
              catalog.current(ReadConsistency.QUORUM), _ -> awaitSelf(exchange, options.index()));
    }
  }

  private void awaitSelf(HttpExchange exchange, long seen) {
    Topic topic = new Topic.Acls();
    AtomicReference<CatalogAccess.Watch> watch = new AtomicReference<>(() -> {});
    new HashBlockingQuery(
            exchange,
            wake -> watch.getAndSet(catalog.watch(topic, seen, wake)).cancel(),
            _ -> watch.getAndSet(() -> {}).cancel(),
            () -> catalog.published().snapshot().indexOf(topic) > seen,
            () -> answerSelf(exchange))
        .begin();
  }

  private void answerSelf(HttpExchange exchange) throws IOException {
    PublishedState published = catalog.published();
    AclState state = published.snapshot().acl();
    AclToken token = state.tokenByHash(AclToken.hash(exchange.secret()));
    String shown = Authentication.isSentByClient(exchange) ? exchange.secret() : AclShapes.HIDDEN;
    ResponseWriter.describeAll(exchange.response(), published, catalog.lastContactMillis());
    exchange
        .response()
        .putHeader(
            ResponseWriter.INDEX, Long.toString(published.snapshot().indexOf(new Topic.Acls())));
    exchange.answer(
        token == null || token.isExpired(System.currentTimeMillis())
            ? NOT_FOUND
            : token(exchange.json(), state.tokens().get(token.accessorId()), shown, state));
  }

  static CatalogRead tokens(HttpExchange exchange) {
    Predicate<AclGrants> selected = selection(exchange.query());
    return read(
        (state, out) -> {
          out.list();
          for (Versioned<AclToken> each : state.tokens().values()) {
            if (selected.test(each.value().grants())) {
              AclShapes.token(out, each, "", state);
            }
          }
          return ResponseContent.json(out.endList());
        });
  }

  static CatalogRead policyById(HttpExchange exchange) {
    String id = id(exchange, "policy");
    return read((state, out) -> policy(out, state.policies().get(id)));
  }

  static CatalogRead policyByName(HttpExchange exchange) {
    String name = exchange.tail("Missing policy name");
    return read((state, out) -> policy(out, state.policyByName(name)));
  }

  private static ResponseContent policy(JsonText out, @Nullable Versioned<AclPolicy> found)
      throws IOException {
    return found == null
        ? NOT_FOUND
        : ResponseContent.json(AclShapes.policy(out, found, /* listed= */ false));
  }

  static CatalogRead policies(HttpExchange exchange) {
    return read(
        (state, out) -> {
          out.list();
          for (Versioned<AclPolicy> each : state.policies().values()) {
            AclShapes.policy(out, each, /* listed= */ true);
          }
          return ResponseContent.json(out.endList());
        });
  }

  static CatalogRead roleById(HttpExchange exchange) {
    String id = id(exchange, "role");
    return read((state, out) -> role(out, state.roles().get(id), state));
  }

  static CatalogRead roleByName(HttpExchange exchange) {
    String name = exchange.tail("Missing role name");
    return read((state, out) -> role(out, state.roleByName(name), state));
  }

  private static ResponseContent role(
      JsonText out, @Nullable Versioned<AclRole> found, AclState state) throws IOException {
    return found == null
        ? ResponseContent.ABSENT
        : ResponseContent.json(AclShapes.role(out, found, state));
  }

  static CatalogRead roles(HttpExchange exchange) {
    Predicate<AclGrants> selected = selection(exchange.query());
    return read(
        (state, out) -> {
          out.list();
          for (Versioned<AclRole> each : state.roles().values()) {
            if (selected.test(each.value().grants())) {
              AclShapes.role(out, each, state);
            }
          }
          return ResponseContent.json(out.endList());
        });
  }

  /** A list of objects that this product does not have. */
  static CatalogRead emptyList(HttpExchange exchange) {
    return read((_, out) -> ResponseContent.json(out.list().endList()));
  }

  /** Tokens belong to one datacenter, so replication is always off. */
  static CatalogRead replication(HttpExchange exchange) {
    return read(
        (_, out) ->
            ResponseContent.json(
                out.object()
                    .flag("Enabled", false)
                    .flag("Running", false)
                    .text("SourceDatacenter", "")
                    .text("ReplicationType", "")
                    .number("ReplicatedIndex", 0)
                    .number("ReplicatedRoleIndex", 0)
                    .number("ReplicatedTokenIndex", 0)
                    .text("LastSuccess", NEVER)
                    .text("LastError", NEVER)
                    .end()));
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
                || grants.services().stream().anyMatch(each -> each.name().equals(service)));
  }

  private static String id(HttpExchange exchange, String kind) {
    return exchange.tail("Missing " + kind + " ID").toLowerCase(Locale.ROOT);
  }
}
