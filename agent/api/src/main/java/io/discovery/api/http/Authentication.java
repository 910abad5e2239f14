package io.discovery.api.http;

import io.discovery.acl.AccessSettings;
import io.discovery.acl.Caller;
import io.discovery.acl.Credential;
import io.discovery.acl.Grant;
import io.discovery.acl.Grants;
import io.discovery.acl.Identity;
import io.discovery.acl.Permissions.BuiltIn;
import io.discovery.acl.RuleSet;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.AgentTokens;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.document.Durations;
import io.discovery.os.Failures;
import io.vertx.core.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Finds the permissions of a request from its connection and its token. Belongs to one event loop.
 */
public final class Authentication {
  public static final CharSequence TOKEN = HttpHeaders.createOptimized("X-Consul-Token");

  /**
   * Marks a forwarded request whose token is that of the agent, which its client must not learn.
   */
  public static final String AGENT_TOKEN = "X-Discovery-Agent-Token";

  private static final String BEARER = "Bearer ";

  /** Reads of these paths do not wait for the user database, which may hang. */
  private static final List<String> SAME_FOR_ALL_USERS =
      List.of("/v1/health/", "/v1/catalog/", "/v1/status/");

  private final AccessControl access;
  private final BrowserGuard browsers;
  private final String node;

  /**
   * @param node name of this agent's node
   */
  public Authentication(AccessControl access, BrowserGuard browsers, String node) {
    this.access = access;
    this.browsers = browsers;
    this.node = node;
  }

  public AccessControl access() {
    return access;
  }

  public String node() {
    return node;
  }

  /**
   * The token that the client has sent, in Consul's order of precedence; empty if there is none.
   */
  private static String sentSecret(HttpExchange exchange) {
    String secret = exchange.query().text("token");
    secret =
        secret.isEmpty()
            ? Objects.requireNonNullElse(exchange.request().getHeader(TOKEN), "")
            : secret;
    String authorization =
        secret.isEmpty() ? exchange.request().getHeader(HttpHeaders.AUTHORIZATION) : null;
    return authorization != null && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
        ? authorization.substring(BEARER.length()).strip()
        : secret;
  }

  /**
   * The token for another datacenter. Tokens belong to one datacenter, so those of agents are not
   * passed on.
   */
  public static String clientSecret(HttpExchange exchange) {
    String sent = sentSecret(exchange);
    return sent.isEmpty()
            || sent.equals(AclToken.LOCAL_SECRET)
            || exchange.request().getHeader(AGENT_TOKEN) != null
        ? AclToken.ANONYMOUS_SECRET
        : sent;
  }

  /** Whether the client itself has sent the token in effect. */
  public static boolean isSentByClient(HttpExchange exchange) {
    return exchange.secret().equals(sentSecret(exchange))
        && exchange.request().getHeader(AGENT_TOKEN) == null;
  }

  /** The token in effect; {@link AclToken#LOCAL_SECRET} if the client acts as its agent. */
  String secret(HttpExchange exchange) {
    String sent = sentSecret(exchange);
    if (!sent.isEmpty() && !sent.equals(AclToken.LOCAL_SECRET)) {
      return sent;
    }
    Caller caller = exchange.request().caller();
    if (caller instanceof Caller.Agent
        || (!sent.isEmpty() && caller instanceof Caller.LocalUser user && user.privileged())) {
      return AclToken.LOCAL_SECRET;
    }
    // The default token of a server is not for the clients of other agents.
    return exchange.request().via() == null && !(caller instanceof Caller.Remote)
        ? access.tokens().forRequests()
        : AclToken.ANONYMOUS_SECRET;
  }

  /**
   * Runs the step once the exchange has its permissions; the body of the request waits until then.
   *
   * @param needsUser whether local users differ in what they may do here
   */
  public void authenticate(HttpExchange exchange, boolean needsUser, Runnable then) {
    authenticate(exchange, needsUser, /* byToken= */ true, then);
  }

  /** Like {@link #authenticate}, but the token is ignored: another datacenter will check it. */
  public void authenticateConnection(HttpExchange exchange, Runnable then) {
    authenticate(exchange, /* needsUser= */ true, /* byToken= */ false, then);
  }

  private void authenticate(
      HttpExchange exchange, boolean needsUser, boolean byToken, Runnable then) {
    ClientConnection connection = exchange.request().connection();
    if (connection != null && lacksUser(exchange, needsUser)) {
      exchange.afterPaused(
          connection.lookUpUser(), _ -> resolve(exchange, byToken, Map.of(), then));
    } else {
      resolve(exchange, byToken, Map.of(), then);
    }
  }

  /** Whether the answer depends on a local user who has not been looked up yet. */
  private static boolean lacksUser(HttpExchange exchange, boolean needsUser) {
    return exchange.request().connection() != null
        && exchange.request().caller() instanceof Caller.LocalUser user
        && user.name().isEmpty()
        && (needsUser
            || SAME_FOR_ALL_USERS.stream().noneMatch(exchange.request().uri()::startsWith)
            || sentSecret(exchange).equals(AclToken.LOCAL_SECRET));
  }

  private void resolve(
      HttpExchange exchange, boolean byToken, Map<Credential, Identity> fetched, Runnable then) {
    Credential missing = tryAuthenticate(exchange, byToken, fetched);
    if (missing == null) {
      then.run();
      return;
    }
    CompletableFuture<Identity> answer = access.identities().fetch(missing).toCompletableFuture();
    // A permissive agent needs no server to answer the holder of a certificate.
    boolean optional = missing instanceof Credential.Certificate && !access.isEnforcing();
    if (optional) {
      answer = answer.exceptionally(_ -> Identity.of(BuiltIn.MEMBER, BuiltIn.NONE));
    } else if (missing instanceof Credential.Token) {
      answer = answer.exceptionallyCompose(it -> CompletableFuture.failedFuture(unchecked(it)));
    }
    exchange.afterPaused(
        answer,
        identity -> {
          Map<Credential, Identity> more = new HashMap<>(fetched);
          more.put(missing, identity);
          resolve(exchange, byToken, more, then);
        });
  }

  /** Operators meet this when they look for the cause of an outage. Consul's words come first. */
  private static Throwable unchecked(Throwable failure) {
    return Failures.cause(failure) instanceof CommandFailure cause
            && cause.kind() == CommandFailure.Kind.NO_SERVER
            && !cause.code().isDenial()
        ? new HttpProblem(
            500,
            RefusalCode.TOKEN_UNCHECKED,
            cause.getMessage()
                + ", so the token cannot be checked; root can examine this agent with -token=local")
        : failure;
  }

  /** Gives the exchange its permissions if that needs no look-up; returns whether it did. */
  public boolean authenticateAtOnce(HttpExchange exchange) {
    return !lacksUser(exchange, /* needsUser= */ false)
        && !(access.settings().acls() && sentSecret(exchange).equals(AclToken.LOCAL_SECRET))
        && tryAuthenticate(exchange, true, Map.of()) == null;
  }

  /** Gives the exchange its permissions, or returns the credential that must be fetched first. */
  private @Nullable Credential tryAuthenticate(
      HttpExchange exchange, boolean byToken, Map<Credential, Identity> fetched) {
    Request request = exchange.request();
    AccessSettings settings = byToken ? access.settings() : access.settings().withoutAcls();
    if (request.isFromRemoteAgent()) {
      // The agent that received the request has checked its client, and a server has checked that
      // agent. Servers pass on no write of a client agent.
      BuiltIn checked = request.method().equals("GET") ? BuiltIn.READ_ONLY : BuiltIn.ALL;
      exchange.setGrant(new Grant(checked, checked, "", false));
      return null;
    }
    Credential.Agent via = request.via();
    Identity agent = via == null ? access.identities().self() : find(via, fetched);
    if (agent == null) {
      return via;
    }
    Caller caller = request.caller();
    Identity client = Grants.identity(caller, settings);
    if (client == null) {
      Credential certificate = new Credential.Certificate((Caller.Certificate) caller);
      client = find(certificate, fetched);
      if (client == null) {
        return certificate;
      }
      requireCurrentPolicies(client);
    }
    if (via != null && settings.certnames()) {
      requireCurrentPolicies(agent);
    }
    String secret = settings.acls() ? secret(exchange) : "";
    if (secret.isEmpty() || secret.equals(AclToken.LOCAL_SECRET)) {
      browsers.check(request);
      exchange.setGrant(
          secret.isEmpty()
              ? Grants.ofRequest(settings, client, agent, Identity.UNKNOWN)
              : Grants.ofAgent(settings, agent));
      return null;
    }
    boolean recovers = via == null && isRecoveryToken(secret);
    Identity token = recovers ? recovery() : find(new Credential.Token(secret), fetched);
    if (token == null) {
      return new Credential.Token(secret);
    }
    if (!recovers) {
      requireCurrentPolicies(token);
    }
    checkLogin(exchange, secret, token);
    exchange.setGrant(Grants.ofRequest(settings, client, agent, token));
    return null;
  }

  private @Nullable Identity find(Credential credential, Map<Credential, Identity> fetched) {
    Identity known = fetched.isEmpty() ? null : fetched.get(credential);
    return known == null ? access.identities().find(credential) : known;
  }

  private void checkLogin(HttpExchange exchange, String secret, Identity token) {
    Request request = exchange.request();
    Credential.Agent via = request.via();
    Caller client = via == null ? request.caller() : via.caller();
    ClientConnection connection = request.connection();
    boolean allowed =
        connection != null
            ? connection.allowsLogin(client, secret, token)
            : access.allowsLogin(client, secret, token);
    if (!allowed) {
      throw new HttpProblem(429, AccessControl.TOO_MANY_LOGINS);
    }
    // A page of another site does not know a secret.
    if (!token.isKnown() || token.isAnonymous() || !secret.equals(sentSecret(exchange))) {
      browsers.check(request);
    }
  }

  private void requireCurrentPolicies(Identity identity) {
    AccessSettings settings = access.settings();
    if (identity.withoutAcls() != BuiltIn.ALL
        && (settings.acls() || settings.enforcing())
        && access.isOutdated()) {
      throw HttpProblem.denied(
          "this agent's copy of the ACL policies may be outdated, because no leader has confirmed"
              + " it for "
              + Durations.format(access.config().maxStale())
              + "; repair the servers, or raise access.max_stale (if acl.down_policy is \"deny\","
              + " raise acl.token_ttl instead)");
    }
  }

  private boolean isRecoveryToken(String secret) {
    String recovery = access.tokens().get(AgentTokens.Kind.AGENT_RECOVERY);
    return !recovery.isEmpty()
        && MessageDigest.isEqual(
            secret.getBytes(StandardCharsets.UTF_8), recovery.getBytes(StandardCharsets.UTF_8));
  }

  private Identity recovery() {
    List<AclRule> rules =
        List.of(
            new AclRule(Resource.AGENT, node, false, Level.WRITE),
            new AclRule(Resource.NODE, "", true, Level.READ));
    return new Identity(BuiltIn.NONE, new RuleSet(rules, false), "agent_recovery", Identity.NEVER);
  }
}
