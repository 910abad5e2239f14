package io.discovery.api.agent;

import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.backend.access.AgentTokens;
import io.discovery.catalog.acl.AclToken;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.os.FileFailure;
import io.discovery.runtime.StorageFull;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** {@code /v1/agent/token/KIND}: replaces a token that this agent uses itself. */
public record AgentTokenEndpoint() implements Endpoints {
  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/agent/", Route.Scope.AGENT)
        .put("token/", Permission.AGENT_WRITE, this::set, "Sets a token that this agent uses.");
  }

  private void set(HttpExchange exchange) {
    AgentTokens.@Nullable Kind kind =
        switch (exchange.tail()) {
          case "default", "acl_token" -> AgentTokens.Kind.DEFAULT;
          case "agent", "acl_agent_token" -> AgentTokens.Kind.AGENT;
          case "dns" -> AgentTokens.Kind.DNS;
          case "agent_recovery", "agent_master", "acl_agent_master_token" ->
              AgentTokens.Kind.AGENT_RECOVERY;
          // Scripts for Consul set these, and this agent needs none of them.
          case "replication", "acl_replication_token", "config_file_service_registration" -> null;
          default -> {
            // The unknown word may be the secret.
            exchange.setAudited(false);
            throw HttpProblem.notFound(
                "unknown kind of token: write \"default\", \"agent\", \"dns\" or"
                    + " \"agent_recovery\"");
          }
        };
    exchange.body(
        HttpLimits.BODY,
        body -> {
          String secret = secret(body);
          AgentTokens tokens = exchange.access().tokens();
          exchange.answerAfter(
              CompletableFuture.runAsync(
                  () -> store(tokens, kind, secret), Threads.forFiles("agent-token")));
        });
  }

  private static void store(AgentTokens tokens, AgentTokens.@Nullable Kind kind, String secret) {
    try {
      if (kind != null) {
        tokens.set(kind, secret);
      }
    } catch (IOException e) {
      throw new HttpProblem(
          e instanceof StorageFull ? 507 : 500,
          "cannot store the token in the data directory: " + FileFailure.why(e));
    }
  }

  private static String secret(byte[] body) {
    // The parser's own message could quote the secret.
    HttpProblem invalid = HttpProblem.bad("Request decode failed: send {\"Token\": \"SECRET_ID\"}");
    try {
      Problems problems = new Problems(BodyProblems.SOURCE);
      String secret =
          Fields.of(JsonDocument.readRequestObject(BodyProblems.SOURCE, body), problems)
              .text("Token", "")
              .strip();
      if (!problems.none()
          || !AgentTokens.isWellFormed(secret)
          || secret.equals(AclToken.LOCAL_SECRET)) {
        throw invalid;
      }
      return secret.equals(AclToken.ANONYMOUS_SECRET) ? "" : secret;
    } catch (DocumentException e) {
      throw invalid;
    }
  }
}
