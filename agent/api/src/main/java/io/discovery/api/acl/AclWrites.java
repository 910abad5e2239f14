package io.discovery.api.acl;

import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.AclJson;
import io.discovery.api.model.AclJson.PolicyJson;
import io.discovery.api.model.AclJson.RoleJson;
import io.discovery.api.model.AclJson.TokenJson;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclRole;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.values.Versioned;
import io.discovery.raft.ReadConsistency;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The writing endpoints of {@code /v1/acl}. Secrets are created here and leave the server only in
 * the response.
 */
public record AclWrites(CatalogAccess catalog) implements Endpoints {
  private static final String CLONE = "/clone";
  private static final String NO_LOGIN =
      "auth methods, binding rules, login and logout are not supported: a client with a Puppet"
          + " certificate needs no login; for other clients, use `discovery acl token create` and"
          + " `discovery acl token delete`";
  private static final String NO_LEGACY =
      "the legacy ACL API is not supported: put the rules into a policy (/v1/acl/policy) and link"
          + " it to a token (/v1/acl/token)";

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/acl/", Route.Scope.CLUSTER)
        .put(
            "bootstrap",
            Permission.ACL_BOOTSTRAP,
            this::bootstrap,
            "Creates the first management token.")
        .put("token", Permission.ACL_WRITE, this::putToken, "Creates a token.")
        .put("token/", Permission.ACL_WRITE, this::putToken, "Updates or clones a token.")
        .delete("token/", Permission.ACL_WRITE, this::deleteToken, "Deletes a token.")
        .put("policy", Permission.ACL_WRITE, this::putPolicy, "Creates a policy.")
        .put("policy/", Permission.ACL_WRITE, this::putPolicy, "Updates a policy.")
        .delete("policy/", Permission.ACL_WRITE, this::deletePolicy, "Deletes a policy.")
        .put("role", Permission.ACL_WRITE, this::putRole, "Creates a role.")
        .put("role/", Permission.ACL_WRITE, this::putRole, "Updates a role.")
        .delete("role/", Permission.ACL_WRITE, this::deleteRole, "Deletes a role.")
        .absent(404, NO_LOGIN, "login", "logout", "auth-method", "auth-method/")
        .absent(404, NO_LOGIN, "binding-rule", "binding-rule/")
        .absent(404, NO_LEGACY, "create", "update", "destroy/", "info/", "clone/", "list", "rules/")
        .absent(404, "no such ACL endpoint: see docs/operate/acl.md", "");
  }

  private void bootstrap(HttpExchange exchange) {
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
              entry -> TokenJson.of(secret, entry, secret, state()));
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
  private void putToken(HttpExchange exchange) {
    String tail = exchange.tail();
    withBody(
        exchange,
        body -> {
          long now = System.currentTimeMillis();
          if (tail.isEmpty()) {
            String secret = body.uuidOrRandom("SecretID");
            create(exchange, body.newToken(secret, now), secret);
          } else if (tail.endsWith(CLONE)) {
            String accessor = tail.substring(0, tail.length() - CLONE.length());
            // Consul's status and words for a clone; clients compare them.
            AclToken old = validToken(accessor, now, 403, "ACL not found: no").value();
            String secret = UUID.randomUUID().toString();
            create(exchange, body.clonedToken(old, secret, now), secret);
          } else {
            Versioned<AclToken> old = validToken(tail, now, 500, "Cannot find");
            AclToken token = body.updatedToken(old.value());
            store(
                exchange,
                new Command.TokenUpdate(token.accessorId(), token.description(), token.grants()),
                token,
                old,
                entry -> TokenJson.of("", entry, AclJson.HIDDEN, state()));
          }
        });
  }

  private void create(HttpExchange exchange, AclToken token, String secret) {
    store(
        exchange,
        new Command.TokenCreate(token),
        token,
        null,
        entry -> TokenJson.of("", entry, secret, state()));
  }

  private Versioned<AclToken> validToken(String accessor, long now, int status, String words) {
    Versioned<AclToken> found = state().tokens().get(id(accessor));
    if (found == null || found.value().isExpired(now)) {
      throw new HttpProblem(
          status,
          words
              + " token with this AccessorID: it does not exist or has expired; see `discovery acl"
              + " token list`");
    }
    return found;
  }

  private void putPolicy(HttpExchange exchange) {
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
              entry -> PolicyJson.of(entry, /* listed= */ false));
        });
  }

  private void putRole(HttpExchange exchange) {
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
              entry -> RoleJson.of(entry, state()));
        });
  }

  private void deleteToken(HttpExchange exchange) {
    delete(
        exchange,
        id -> {
          AclToken own = state().tokenByHash(AclToken.hash(exchange.secret()));
          if (own != null && own.accessorId().equals(id)) {
            throw HttpProblem.asConsul(
                "cannot delete the token that this request was sent with; use another token that"
                    + " has acl = \"write\"");
          }
          return new Command.TokenDelete(id);
        });
  }

  private void deletePolicy(HttpExchange exchange) {
    delete(exchange, Command.PolicyDelete::new);
  }

  private void deleteRole(HttpExchange exchange) {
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
    if (!BodyProblems.isUuid(given)) {
      throw HttpProblem.bad("the ID in the URL path is not a UUID; use the full ID or AccessorID");
    }
    if (state().tokenByHash(AclToken.hash(given)) != null) {
      throw HttpProblem.bad(
          "the ID in the URL path is a SecretID; use the AccessorID, which `discovery acl token"
              + " read -self` shows");
    }
    return given.toLowerCase(Locale.ROOT);
  }

  private AclState state() {
    return catalog.published().snapshot().acl();
  }

  private void withBody(HttpExchange exchange, Consumer<AclBodies> then) {
    exchange.body(
        HttpLimits.BODY,
        bytes -> whenCurrent(exchange, () -> then.accept(new AclBodies(bytes, state()))));
  }

  /** A follower must know the objects that were just created through another server. */
  private void whenCurrent(HttpExchange exchange, Runnable then) {
    exchange.after(catalog.current(ReadConsistency.LEASE), _ -> then.run());
  }

  /** Answers with what this command has stored, even if a later command has changed it since. */
  private <T> void store(
      HttpExchange exchange,
      Command.Acl command,
      T value,
      @Nullable Versioned<T> old,
      Function<Versioned<T>, Record> json) {
    submit(
        exchange,
        command,
        index -> {
          Versioned<T> entry =
              new Versioned<>(value, old == null ? index : old.createIndex(), index);
          exchange.json(json.apply(entry));
        });
  }

  private void submit(HttpExchange exchange, Command.Acl command, LongConsumer withIndex) {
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
