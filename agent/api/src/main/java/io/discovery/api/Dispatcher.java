package io.discovery.api;

import io.discovery.api.http.AddressTranslation;
import io.discovery.api.http.Authentication;
import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.BrowserGuard;
import io.discovery.api.http.CleanPath;
import io.discovery.api.http.DnsSelection;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLookups;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.NearSort;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.http.Query;
import io.discovery.api.http.Request;
import io.discovery.api.http.RequestBodies;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Tenancy;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.access.AccessControl;
import io.vertx.core.Context;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.Random;
import java.util.TreeMap;

/** Finds the route of each request and runs it. Belongs to one event loop. */
final class Dispatcher {
  /** Number of characters of an unknown path that are repeated to the client. */
  private static final int PATH_SHOWN = 80;

  private static final int MOVED = 301;

  private static final String GET = "GET";

  private final AgentParts agent;
  private final RouteMatcher table;
  private final CatalogReadHandler reads;
  private final DefinitionsWait definitions;
  private final RequestForwarding forwarding;
  private final OtherDatacenters others;
  private final Connections connections;
  private final HttpCounters counters;
  private final Context loop;
  private final Authentication authentication;
  private final RouteGuard routeGuard;
  private final HttpRestrictions restrictions;
  private final RequestBodies bodies = new RequestBodies();

  Dispatcher(
      AgentParts agent,
      RouteMatcher table,
      Connections connections,
      HttpCounters counters,
      Context loop) {
    this.agent = agent;
    this.table = table;
    this.connections = connections;
    this.counters = counters;
    this.loop = loop;
    AccessControl access = agent.backend().access();
    authentication =
        new Authentication(
            access, new BrowserGuard(access, agent.settings().hostNames()), agent.node());
    routeGuard = new RouteGuard(authentication);
    restrictions = new HttpRestrictions(agent.settings().http());
    reads =
        new CatalogReadHandler(
            agent.catalog(), () -> agent.servers().cluster(), loop, new Random());
    definitions = new DefinitionsWait(agent.info());
    forwarding = new RequestForwarding(agent);
    others = new OtherDatacenters(agent, forwarding, loop);
  }

  /** Answers a request of a client of this agent. */
  void handle(HttpServerRequest request) {
    ConnectionGuard guard = connections.guard(request.connection());
    // Without a guard the connection was closed or refused, and its client cannot be identified.
    if (guard != null) {
      Request direct = new DirectExchange(request, guard.client(authentication.access()), counters);
      handle(direct, trackProgress(request, guard, !direct.hasBody()));
    }
  }

  /**
   * Answers a request, whether of a client or forwarded.
   *
   * @param arrived runs once the whole request has arrived
   */
  void handle(Request request, Runnable arrived) {
    HttpExchange bare =
        new HttpExchange(request, loop, bodies, Query.NONE, "", arrived, authentication);
    if (request.method().equals(GET)) {
      counters.read();
    }
    restrictions.addHeaders(request);
    boolean repeatable = !request.hasBody() && isRepeatable(request);
    bare.guarded(() -> {
      boolean served =
          repeatable
              && reads.hasAnswers(request.uri())
              // The answer may have been cached for a watch, or for a client of another agent.
              && !restrictions.blocks(request)
              && authentication.authenticateAtOnce(bare)
              && reads.serveCached(bare, () -> route(request, bare));
      if (served) {
        HttpLookups.noteInstances(bare, "", agent.lookups());
      } else {
        route(request, bare);
      }
    });
  }

  private static boolean isRepeatable(Request request) {
    return request.method().equals(GET)
        && !request.isFromRemoteAgent()
        && !Tenancy.hasHeader(request);
  }

  /** Reports to the connection's guard how far the request and its answer are. */
  static Runnable trackProgress(
      HttpServerRequest request, ConnectionGuard guard, boolean bodyless) {
    request.response().endHandler(ignored -> guard.answered());
    Runnable arrived = guard::requestArrived;
    if (bodyless) {
      arrived.run();
    } else {
      guard.requestBegun();
      request.endHandler(ignored -> arrived.run());
    }
    return arrived;
  }

  private void route(Request request, HttpExchange bare) {
    String raw = request.path();
    String path = raw == null ? "" : PercentEncoding.decodePath(raw);
    if (!PercentEncoding.isPrintable(path)) {
      throw HttpProblem.bad(
          "request refused: the path has characters that cannot be printed; remove them");
    }
    String clean = CleanPath.of(path);
    if (!clean.equals(path)) {
      redirect(PercentEncoding.encodePath(clean), bare);
      return;
    }
    RouteMatcher.Endpoint endpoint = table.find(path);
    if (endpoint == null) {
      notFound(path, bare);
      return;
    }
    if (restrictions.blocks(request)) {
      throw new HttpProblem(403, "Endpoint is blocked by agent configuration");
    }
    Route row = endpoint.row(request.method());
    if (row == null) {
      methodNotAllowed(request, endpoint, bare);
      return;
    }
    restrictions.checkWrite(request);
    String tail = row.tail(path);
    String query =
        translatesWan(request, path) && row.scope().ofDatacenter()
            ? AddressTranslation.query(request, agent.datacenter())
            : request.query();
    HttpExchange exchange = bare.with(Query.parse(query), tail);
    exchange.guarded(() -> admit(row, exchange));
  }

  /**
   * Templates and Puppet's lookups have the addresses of DNS. Other clients may rely on
   * untranslated ones.
   */
  private boolean translatesWan(Request request, String path) {
    return agent.settings().translateWan()
        && (agent.settings().http().translatesWan()
            || path.startsWith("/v1/template/")
            || DnsSelection.isRequested(Query.parse(request.query())));
  }

  private void admit(Route row, HttpExchange exchange) {
    Tenancy.requireDefault(row.scope(), exchange);
    String other = others.target(row, exchange);
    if (other == null) {
      routeGuard.admit(row, exchange, () -> perform(row, exchange));
    } else {
      others.serve(row, exchange, other, routeGuard, authentication);
    }
  }

  private void perform(Route row, HttpExchange exchange) {
    if (exchange.request().isFromRemoteAgent() && row.scope() != Route.Scope.ANY_AGENT) {
      throw new HttpProblem(
          403,
          "request refused: this request cannot be forwarded to another node; send it directly to"
              + " the agent of that node");
    }
    HttpLookups.noteInstances(exchange, "", agent.lookups());
    if (forwarding.mustForward(row, exchange)) {
      forwarding.serve(row, exchange);
      return;
    }
    switch (row.action()) {
      case Route.Action.Absent absent -> throw new HttpProblem(absent.status(), absent.why());
      case Route.Action.Read read -> {
        checkScope(row.scope(), exchange);
        exchange.useFilterOf(row);
        withNearSort(exchange, () -> reads.serve(exchange, read.reading().of(exchange)));
      }
      case Route.Action.Call call -> {
        checkScope(row.scope(), exchange);
        exchange.useFilterOf(row);
        definitions.run(row, exchange, call.handler());
      }
    }
  }

  /**
   * Runs the step. If the client sorts by {@code near}, obtains the coordinates of the nodes first.
   */
  private void withNearSort(HttpExchange exchange, Runnable then) {
    String near = exchange.query().text("near");
    if (near.isEmpty()) {
      then.run();
      return;
    }
    String origin = exchange.request().originNode();
    String from = near.equals(NearSort.AGENT) ? (origin == null ? agent.node() : origin) : near;
    exchange.after(
        // Without gossip the coordinates are unknown: the list is answered in its usual order.
        agent.coordinates().exceptionally(_ -> new TreeMap<>()),
        known -> {
          exchange.setNearSort(new NearSort(from, known));
          then.run();
        });
  }

  private void checkScope(Route.Scope scope, HttpExchange exchange) {
    if (scope.ofDatacenter()) {
      BodyProblems.requireDatacenter(exchange.query().text("dc"), agent.datacenter());
    }
  }

  private void notFound(String path, HttpExchange bare) {
    if (table.lacksSlash(path)) {
      // Relative for the web page, which a proxy may serve below a prefix.
      redirect(path.equals("/ui") ? "ui/" : bare.request().path() + "/", bare);
      return;
    }
    String shown = path.length() > PATH_SHOWN ? path.substring(0, PATH_SHOWN) + "…" : path;
    throw HttpProblem.notFound(
        "no endpoint \"" + shown + "\": docs/reference/routes.md lists the endpoints");
  }

  private static void redirect(String path, HttpExchange bare) {
    String query = bare.request().query();
    String location = query == null ? path : path + "?" + query;
    bare.response().putHeader(HttpHeaders.LOCATION, location);
    bare.answer(ResponseContent.text(MOVED, "Moved Permanently: " + path));
  }

  private static void methodNotAllowed(
      Request request, RouteMatcher.Endpoint endpoint, HttpExchange bare) {
    request.response().putHeader(HttpHeaders.ALLOW, endpoint.allow());
    if (request.method().equals("OPTIONS")) {
      bare.answer(ResponseContent.EMPTY);
    } else {
      bare.answer(ResponseContent.text(405, "method " + request.method() + " not allowed"));
    }
  }
}
