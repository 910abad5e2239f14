package io.discovery.api;

import io.discovery.acl.Caller;
import io.discovery.api.http.BrowserGuard;
import io.discovery.api.http.ClientConnection;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.http.Query;
import io.discovery.api.http.Request;
import io.discovery.api.http.ResponseWriter;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.access.AccessControl;
import io.discovery.document.LogText;
import io.discovery.os.vertx.NettyChannels;
import io.netty.channel.Channel;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.util.Objects;
import java.util.Set;

/**
 * Decides which requests the port {@code ui} passes on: only reads that the web page and Prometheus
 * need. Its clients count as local users who may read, because the page is of little use without
 * {@code why}. These limits hold whatever the mode of access control and the client's token.
 * Belongs to one event loop.
 */
public final class ReadOnlyListener {
  private static final String KEYS = "/v1/kv/";

  /** Patterns of routes. A new route is closed here until it is added. */
  public static final Set<String> OPEN =
      Set.of(
          "/",
          "/ui/",
          "/v1/agent/caller",
          "/v1/agent/check/",
          "/v1/agent/members",
          "/v1/agent/puppet",
          "/v1/agent/why/",
          "/v1/audit/key/",
          "/v1/catalog/node/",
          "/v1/coordinate/nodes",
          "/v1/expected/absent",
          "/v1/fleet/consumers/",
          "/v1/fleet/puppet",
          "/v1/health/node/",
          "/v1/health/service/",
          "/v1/notify/status",
          "/v1/rolling/status",
          "/v1/operator/activity",
          "/v1/operator/autopilot/health",
          "/v1/overview",
          "/v1/overview/instances",
          "/v1/overview/nodes",
          "/v1/overview/services",
          "/v1/sd/prometheus",
          "/v1/status/leader",
          "/v1/timeline",
          "/v1/timeline/availability/",
          "/v1/timeline/last-change");

  /** Routes whose answers contain values of keys or their locks, or may quote them in an error. */
  public static final Set<String> WITH_VALUES =
      Set.of(KEYS, "/v1/git/history/", "/v1/git/status", "/v1/session/info/");

  /** Characters of a header that are repeated to the client: a DNS name with a port. */
  private static final int MAX_SHOWN = 260;

  private final RouteMatcher table;
  private final Dispatcher dispatcher;
  private final Connections connections;
  private final HttpCounters counters;
  private final AccessControl access;
  private final BrowserGuard browsers;
  private final boolean showValues;

  /**
   * @param connections of this port alone, so that its clients cannot displace those of the API
   */
  ReadOnlyListener(
      RouteMatcher table,
      Dispatcher dispatcher,
      Connections connections,
      HttpCounters counters,
      AgentParts of) {
    this.table = table;
    this.dispatcher = dispatcher;
    this.connections = connections;
    this.counters = counters;
    access = of.backend().access();
    browsers = new BrowserGuard(access, of.settings().hostNames());
    showValues = of.settings().page().showValues();
  }

  void handle(HttpServerRequest request) {
    ConnectionGuard guard = connections.guard(request.connection());
    if (guard == null) {
      return;
    }
    Channel channel = NettyChannels.of(request.connection());
    SocketAddress from = request.remoteAddress();
    String name = "ui@" + (from == null ? "" : from.hostAddress());
    Caller caller = new Caller.LocalUser(name, /* privileged= */ false, /* reader= */ true);
    Request direct =
        new DirectExchange(request, ClientConnection.readOnly(channel, caller, access), counters);
    Runnable arrived = Dispatcher.trackProgress(request, guard, !direct.hasBody());
    // The answers depend on the token, and shared caches do not know its header.
    direct.response().putHeader(HttpHeaders.CACHE_CONTROL, "private, no-cache");
    try {
      check(direct);
    } catch (HttpProblem refusal) {
      ResponseWriter.send(direct, refusal.content());
      return;
    }
    dispatcher.handle(direct, arrived);
  }

  private void check(Request request) {
    if (!request.method().equals("GET")) {
      request.response().putHeader(HttpHeaders.ALLOW, "GET");
      throw new HttpProblem(405, "this port is read-only; send changes to the HTTP API");
    }
    String host = Objects.requireNonNullElse(request.getHeader(HttpHeaders.HOST), "");
    if (!browsers.isOwnName(host)) {
      throw HttpProblem.denied(
          ("this agent does not know the name %s in the Host header; if the name is legitimate, add"
                  + " it to access.allowed_hosts")
              .formatted(LogText.value(host.substring(0, Math.min(host.length(), MAX_SHOWN)))));
    }
    String path = PercentEncoding.decodePath(Objects.requireNonNullElse(request.path(), ""));
    RouteMatcher.Endpoint endpoint = table.find(path.equals("/ui") ? "/ui/" : path);
    String pattern = endpoint == null ? "" : endpoint.pattern();
    if (!WITH_VALUES.contains(pattern) && !OPEN.contains(pattern)) {
      throw HttpProblem.denied(
          "this port serves only the web page at /ui/; send the request to the HTTP API");
    }
    boolean onlyNames = pattern.equals(KEYS) && Query.parse(request.query()).has("keys");
    if (WITH_VALUES.contains(pattern) && !showValues && !onlyNames) {
      throw HttpProblem.denied(
          "this port hides the values in the KV store; to show them, set"
              + " ui_config.show_values");
    }
  }
}
