package io.discovery.api;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.AclPolicy;
import io.discovery.catalog.AclRole;
import io.discovery.catalog.AclState;
import io.discovery.catalog.AclToken;
import io.discovery.catalog.Command;
import io.discovery.catalog.Versioned;
import io.discovery.raft.ReadConsistency;
import java.io.IOException;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The writing endpoints of {@code /v1/acl}. Secrets are created here and leave the server only in
 * the response.
 */
final class AclWrites {
  private static final String CLONE = "/clone";

  private final CatalogAccess catalog;

  AclWrites(CatalogAccess catalog) {
    this.catalog = catalog;
  }

  void bootstrap(HttpExchange exchange) {
    withBody(
        exchange,
        body -> {
          // Any client may ask, so a request that cannot succeed must not reach the log.
          if (state().isBootstrapped()) {
            throw alreadyBootstrapped();
          }
          String secret = body.checked(body.uuidOrRandom("BootstrapSecret"));
          AclToken token =
              AclToken.management(
                  UUID.randomUUID().toString(),
                  secret,
                  "Bootstrap Token (Global Management)",
                  System.currentTimeMillis());
          store(
              exchange,
              new Command.AclBootstrap(token, false),
              token,
              null,
              (out, entry) ->
                  AclShapes.tokenMembers(out.object().text("ID", secret), entry, secret, state())
                      .end());
        });
  }

  private HttpProblem alreadyBootstrapped() {
    return new HttpProblem(
        403,
        "Permission denied: ACL bootstrap no longer allowed (reset index: "
            + state().bootstrapIndex()
            + "); if all management tokens are lost, run as root on a server:"
            + " discovery acl token create -token=local -policy-name=global-management");
  }

  /** Creates, updates or clones a token, depending on the path. */
  void putToken(HttpExchange exchange) {
    String tail = exchange.tail();
    withBody(
        exchange,
        body -> {
          long now = System.currentTimeMillis();
          if (tail.isEmpty()) {
            String secret = body.uuidOrRandom("SecretID");
            create(exchange, body.newToken(secret, now), secret);
          } else if (tail.endsWith(CLONE)) {
            AclToken old =
                validToken(tail.substring(0, tail.length() - CLONE.length()), now).value();
            String secret = UUID.randomUUID().toString();
            create(exchange, body.clonedToken(old, secret, now), secret);
          } else {
            Versioned<AclToken> old = validToken(tail, now);
            AclToken token = body.updatedToken(old.value());
            store(
                exchange,
                new Command.TokenUpdate(token.accessorId(), token.description(), token.grants()),
                token,
                old,
                (out, entry) -> AclShapes.token(out, entry, AclShapes.HIDDEN, state()));
          }
        });
  }

  private void create(HttpExchange exchange, AclToken token, String secret) {
    store(
        exchange,
        new Command.TokenCreate(token),
        token,
        null,
        (out, entry) -> AclShapes.token(out, entry, secret, state()));
  }

  private Versioned<AclToken> validToken(String accessor, long now) {
    Versioned<AclToken> found = state().tokens().get(id(accessor));
    if (found == null || found.value().isExpired(now)) {
      throw HttpProblem.asConsul(
          "Cannot find token with this AccessorID, or it has expired; see `discovery acl token"
              + " list`");
    }
    return found;
  }

  void putPolicy(HttpExchange exchange) {
    boolean create = exchange.tail().isEmpty();
    withBody(
        exchange,
        body -> {
          AclPolicy policy = body.policy(create ? "" : id(exchange.tail()));
          store(
              exchange,
              new Command.PolicySet(policy, create),
              policy,
              state().policies().get(policy.id()),
              (out, entry) -> AclShapes.policy(out, entry, /* listed= */ false));
        });
  }

  void putRole(HttpExchange exchange) {
    boolean create = exchange.tail().isEmpty();
    withBody(
        exchange,
        body -> {
          AclRole role = body.role(create ? "" : id(exchange.tail()));
          store(
              exchange,
              new Command.RoleSet(role, create),
              role,
              state().roles().get(role.id()),
              (out, entry) -> AclShapes.role(out, entry, state()));
        });
  }

  void deleteToken(HttpExchange exchange) {
    delete(
        exchange,
        id -> {
          AclToken own = state().tokenByHash(AclToken.hash(exchange.secret()));
          if (own != null && own.accessorId().equals(id)) {
            throw HttpProblem.asConsul(
                "a token cannot delete itself; use another token with acl = \"write\"");
          }
          return new Command.TokenDelete(id);
        });
  }

  void deletePolicy(HttpExchange exchange) {
    delete(exchange, Command.PolicyDelete::new);
  }

  void deleteRole(HttpExchange exchange) {
    delete(exchange, Command.RoleDelete::new);
  }

  private void delete(HttpExchange exchange, Function<String, Command.Acl> command) {
    whenCurrent(
        exchange,
        () ->
            submit(
                exchange,
                command.apply(id(exchange.tail())),
                _ -> exchange.answer(ResponseContent.TRUE)));
  }

  /**
   * Checks an id of the path. A secret in its place would be written to the log and the audit log.
   */
  private String id(String given) {
    if (!AclBodies.isUuid(given)) {
      throw HttpProblem.bad("the ID in the path is not a UUID; use the full ID or AccessorID");
    }
    if (state().tokenByHash(AclToken.hash(given)) != null) {
      throw HttpProblem.bad(
          "the ID in the path is a SecretID; use the AccessorID, which `discovery acl token read"
              + " -self` shows");
    }
    return given.toLowerCase(Locale.ROOT);
  }

  private AclState state() {
    return catalog.published().snapshot().acl();
  }

  private void withBody(HttpExchange exchange, HttpExchange.Callback<AclBodies> then) {
    exchange.body(
        HttpLimits.BODY,
        bytes -> whenCurrent(exchange, () -> then.accept(new AclBodies(bytes, state()))));
  }

  /** A follower must know the objects that were just created through another server. */
  private void whenCurrent(HttpExchange exchange, HttpExchange.Step then) {
    exchange.after(catalog.current(ReadConsistency.LEASE), _ -> then.run());
  }

  private interface Shape<T> {
    JsonText write(JsonText out, Versioned<T> entry) throws IOException;
  }

  /** Answers with what this command has stored, even if a later command has changed it since. */
  private <T> void store(
      HttpExchange exchange,
      Command.Acl command,
      T value,
      @Nullable Versioned<T> old,
      Shape<T> shape) {
    submit(
        exchange,
        command,
        index -> {
          Versioned<T> entry =
              new Versioned<>(value, old == null ? index : old.createIndex(), index);
          exchange.answer(ResponseContent.json(shape.write(exchange.json(), entry)));
        });
  }

  private void submit(
      HttpExchange exchange, Command.Acl command, HttpExchange.Callback<Long> withIndex) {
    exchange.after(
        exchange.submit(catalog, command),
        applied -> {
          switch (applied.result()) {
            case Command.Result.Done _ -> withIndex.accept(applied.index());
            case Command.Result.Conflict _ -> throw alreadyBootstrapped();
            case Command.Result.Refused refused -> throw HttpProblem.asConsul(refused.why());
          }
        });
  }
}
