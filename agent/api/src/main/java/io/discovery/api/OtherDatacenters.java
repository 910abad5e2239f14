package io.discovery.api;

import io.discovery.acl.Caller;
import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.api.catalog.CatalogListEndpoints;
import io.discovery.api.catalog.HealthEndpoints;
import io.discovery.api.http.Authentication;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLookups;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Query;
import io.discovery.api.http.ReadOptions;
import io.discovery.api.http.Request;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.datacenters.ConnectedDatacenters;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.KnownDatacenter;
import io.vertx.core.Context;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests whose parameter {@code dc} names another datacenter. Belongs to one event loop.
 *
 * <p>A read of nodes or services that accepts stale data and has no token is answered from memory.
 * Every other request goes to a server of this datacenter and on to one of the other, which checks
 * its token.
 */
final class OtherDatacenters {
  /** The reads of one datacenter's copy, with their cached answers. */
  private record Copy(
      CatalogAccess catalog, CatalogReadHandler reads, Map<String, Route.Reading> byPattern) {}

  private final AgentParts of;
  private final RequestForwarding forwarding;
  private final Context loop;
  private final Map<String, Copy> copies = new HashMap<>();

  OtherDatacenters(AgentParts of, RequestForwarding forwarding, Context loop) {
    this.of = of;
    this.forwarding = forwarding;
    this.loop = loop;
  }

  /**
   * Returns the other datacenter that must answer; null if this one does. Refuses a request of
   * another datacenter that is not meant for this one, so that none is passed on a second time.
   */
  @Nullable String target(Route row, HttpExchange exchange) {
    String requested = FoldedNames.fold(exchange.query().text("dc"));
    boolean own = requested.equalsIgnoreCase(of.datacenter());
    if (exchange.request().caller() instanceof Caller.Remote
        && !(own && row.scope().ofDatacenter())) {
      throw new HttpProblem(
          403,
          "request refused: other datacenters may use only cluster-wide endpoints (such as the"
              + " catalog), and only with ?dc="
              + of.datacenter());
    }
    if (requested.isEmpty()
        || own
        || !row.scope().ofDatacenter()
        || exchange.request().isFromRemoteAgent()) {
      return null;
    }
    List<KnownDatacenter> known = of.datacenters().nearestFirst();
    if (of.datacenters().reach(requested) == null) {
      if (known.isEmpty()) {
        return null;
      }
      throw HttpProblem.bad(
          "No path to datacenter \"%s\": write %s or %s"
              .formatted(
                  requested,
                  String.join(", ", known.stream().map(KnownDatacenter::name).toList()),
                  of.datacenter()));
    }
    if (exchange.request().isReadOnly()) {
      throw new HttpProblem(
          403, "request refused: this read-only port shows only the local datacenter; omit ?dc=");
    }
    return requested;
  }

  void serve(
      Route row,
      HttpExchange exchange,
      String datacenter,
      RouteGuard guard,
      Authentication authentication) {
    Copy copy = mayUseCopy(exchange) ? copy(datacenter) : null;
    Route.Reading reading =
        copy == null || !row.method().equals("GET") ? null : copy.byPattern().get(row.pattern());
    if (copy != null
        && reading != null
        && !ReadOptions.of(exchange.query()).isTooStale(copy.catalog())
        && copy.catalog().canHold(reading.of(exchange).topics())) {
      guard.admit(
          row,
          exchange,
          () -> {
            HttpLookups.noteInstances(exchange, datacenter, of.lookups());
            exchange.useFilterOf(row);
            copy.reads().serve(exchange, reading.of(exchange));
          });
      return;
    }
    authentication.authenticateConnection(exchange, () -> forward(row, exchange, datacenter));
  }

  private static boolean mayUseCopy(HttpExchange exchange) {
    Query query = exchange.query();
    return (query.has("stale") || query.has("cached"))
        && !query.has("consistent")
        && query.text("near").isEmpty()
        && Authentication.clientSecret(exchange).equals(AclToken.ANONYMOUS_SECRET);
  }

  @SuppressWarnings(
      "ReferenceEquality") // a datacenter that was removed and joined again has another one
  private @Nullable Copy copy(String datacenter) {
    CatalogAccess catalog = of.datacenters().catalog(datacenter);
    Copy known = copies.get(datacenter);
    if (catalog == null || (known != null && known.catalog() == catalog)) {
      return catalog == null ? null : known;
    }
    copies.keySet().removeIf(each -> of.datacenters().reach(each) == null);
    Map<String, Route.Reading> byPattern = new HashMap<>();
    var health = new HealthEndpoints(datacenter, of.settings().page().onlyPassing(), () -> false);
    for (Route row : Routes.of(List.of(new CatalogListEndpoints(datacenter), health))) {
      // A copy has single services and nodes, never all checks.
      if (row.action() instanceof Route.Action.Read read && !row.pattern().endsWith("/state/")) {
        byPattern.put(row.pattern(), read.reading());
      }
    }
    Copy made =
        new Copy(catalog, new CatalogReadHandler(catalog, () -> "", loop, new Random()), byPattern);
    copies.put(datacenter, made);
    return made;
  }

  private void forward(Route row, HttpExchange exchange, String datacenter) {
    HttpLookups.noteInstances(exchange, datacenter, of.lookups());
    String secret = Authentication.clientSecret(exchange);
    if (!(of.datacenters() instanceof ConnectedDatacenters server)) {
      forwarding.serve(row, exchange, forwarding.servers(), exchange.request().caller(), secret);
      return;
    }
    RequestForwarder other = server.forwarder(datacenter);
    if (other == null) {
      throw HttpProblem.bad("No path to datacenter \"" + datacenter + "\": it was removed");
    }
    Request request = exchange.request();
    String client =
        request.via() == null
            ? request.caller().toString()
            : request.caller() + " via " + request.via();
    forwarding.serve(
        row,
        exchange,
        other,
        new Caller.Remote(of.datacenter(), client, everywhere(exchange.grant().effective())),
        secret);
  }

  /**
   * What a client may do with every object here. Permissions for single objects do not carry over.
   */
  private static Permissions.BuiltIn everywhere(Permissions permissions) {
    if (permissions == Permissions.BuiltIn.ALL) {
      return Permissions.BuiltIn.ALL;
    }
    return permissions.allows(Requirement.readAll(AclRule.Resource.KEY))
            && permissions.allows(Requirement.readAll(AclRule.Resource.SESSION))
        ? Permissions.BuiltIn.READ_ONLY
        : Permissions.BuiltIn.PUBLIC;
  }
}
