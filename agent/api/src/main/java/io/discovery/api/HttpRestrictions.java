package io.discovery.api;

import io.discovery.api.http.ClientConnection;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.http.Request;
import io.discovery.config.keys.HttpConfig;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;

/**
 * Applies {@code http_config}. As in Consul, the agent that a client has connected to applies its
 * own settings: those of a server do not restrict the clients of other agents, or its own watches.
 */
record HttpRestrictions(HttpConfig config) {
  private static final String TOKENS = "/v1/agent/token/";

  /** The names of each token of the agent. A blocked name blocks the others, too. */
  private static final List<List<String>> TOKEN_ALIASES =
      List.of(
          List.of("default", "acl_token"),
          List.of("agent", "acl_agent_token"),
          List.of("agent_recovery", "agent_master", "acl_agent_master_token"),
          List.of("replication", "acl_replication_token"));

  void addHeaders(Request request) {
    if (!config.responseHeaders().isEmpty() && request.connection() != null) {
      config.responseHeaders().forEach(request.response()::putHeader);
    }
  }

  /**
   * Whether the path is blocked. That includes requests that another agent sends for data of this
   * node, or to change it.
   */
  boolean blocks(Request request) {
    return !config.blockedEndpoints().isEmpty()
        && (request.connection() != null || request.isFromRemoteAgent())
        && blocks(PercentEncoding.decodePath(Objects.requireNonNullElse(request.path(), "")));
  }

  /** Whether a decoded path, or another name of the same object, has a blocked prefix. */
  boolean blocks(String path) {
    for (List<String> names : TOKEN_ALIASES) {
      if (path.startsWith(TOKENS) && names.contains(path.substring(TOKENS.length()))) {
        return names.stream().anyMatch(name -> hasBlockedPrefix(TOKENS + name));
      }
    }
    return path.startsWith(HttpConfig.API) && hasBlockedPrefix(path);
  }

  private boolean hasBlockedPrefix(String path) {
    // Names of nodes, services and queries are the same in any case; keys are not.
    boolean anyCase = !path.startsWith("/v1/kv/");
    for (String prefix : config.blockedEndpoints()) {
      if (path.regionMatches(anyCase, 0, prefix, 0, prefix.length())) {
        return true;
      }
    }
    return false;
  }

  /** Refuses a write from outside the allowed networks. Only the connection's address counts. */
  void checkWrite(Request request) {
    ClientConnection connection = request.connection();
    if (!config.writers().restricted()
        || connection == null
        || List.of("GET", "HEAD", "OPTIONS").contains(request.method())) {
      return;
    }
    InetAddress from = connection.remoteAddress();
    if (from == null || !config.writers().allows(from)) {
      throw new HttpProblem(
          403,
          "Access is restricted: %s is not in http_config.allow_write_http_from of this agent"
              .formatted(from == null ? "a Unix socket" : from.getHostAddress()));
    }
  }
}
