package io.discovery.api.http;

import io.discovery.acl.Caller;
import io.discovery.acl.Requirement;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.fleet.LookupSink;
import io.discovery.catalog.fleet.ServiceLookup;
import io.vertx.core.http.HttpHeaders;
import java.net.InetAddress;
import java.util.Objects;

/** Decides which requests make their client a consumer of a service. */
public final class HttpLookups {
  /** The {@code User-Agent} of the verbs. */
  public static final String COMMAND = "discovery-command";

  /** That of Hiera and the functions, before the certname of the catalog. */
  private static final String PUPPET = "discovery-puppet/";

  private static final String BROWSER = "Mozilla/";
  private static final String HEALTH = "/v1/health/service/";
  private static final String CATALOG = "/v1/catalog/service/";

  private HttpLookups() {}

  /**
   * Notes an authenticated request if it asks this agent for the instances of a service. A
   * forwarded one was noted by the agent of its client.
   *
   * @param datacenter empty for this one
   */
  public static void noteInstances(HttpExchange exchange, String datacenter, LookupSink sink) {
    Request request = exchange.request();
    String service = service(Objects.requireNonNullElse(request.path(), ""));
    if (service.isEmpty() || !origin(exchange).isEmpty()) {
      return;
    }
    String program = Objects.requireNonNullElse(request.getHeader(HttpHeaders.USER_AGENT), "");
    if (onlyShows(request, program) || !mayRead(exchange, service, datacenter)) {
      return;
    }
    sink.note(
        program.startsWith(PUPPET)
            ? new ServiceLookup(
                service, datacenter, ServiceLookup.Via.PUPPET, program.substring(PUPPET.length()))
            : new ServiceLookup(service, datacenter, ServiceLookup.Via.HTTP, address(request)));
  }

  /** Notes a prepared query on the server that executes it, because only that knows its service. */
  public static void noteQuery(
      HttpExchange exchange, String service, String datacenter, LookupSink sink) {
    String origin = origin(exchange);
    String client = origin.isEmpty() ? address(exchange.request()) : origin;
    sink.note(new ServiceLookup(service, datacenter, ServiceLookup.Via.QUERY, client));
  }

  private static String service(String path) {
    int start =
        path.startsWith(HEALTH) ? HEALTH.length() : path.startsWith(CATALOG) ? CATALOG.length() : 0;
    return start == 0 ? "" : PercentEncoding.decodePath(path.substring(start));
  }

  /** Whether a person looks at the service. Of the verbs, only {@code watch} blocks on it. */
  private static boolean onlyShows(Request request, String program) {
    // PowerShell's web client begins its name as browsers do.
    return (program.startsWith(BROWSER) && !program.contains("PowerShell"))
        || (program.equals(COMMAND) && ReadOptions.of(Query.parse(request.query())).index() == 0);
  }

  /** Only the other datacenter can check a token that is meant for it. */
  private static boolean mayRead(HttpExchange exchange, String service, String datacenter) {
    return exchange.grant().effective().allows(Requirement.read(Resource.SERVICE, service))
        || (!datacenter.isEmpty()
            && !Authentication.clientSecret(exchange).equals(AclToken.ANONYMOUS_SECRET));
  }

  /** The machine whose agent has forwarded the request; empty if none has. */
  private static String origin(HttpExchange exchange) {
    String node = exchange.request().originNode();
    if (node != null && exchange.request().caller() instanceof Caller.Remote remote) {
      String suffix = "." + remote.datacenter();
      String name =
          node.endsWith(suffix) ? node.substring(0, node.length() - suffix.length()) : node;
      return name + "/" + remote.datacenter();
    }
    return node == null || node.equals(exchange.node()) ? "" : node;
  }

  /** Empty for a client on this machine. */
  private static String address(Request request) {
    ClientConnection connection = request.connection();
    InetAddress client = connection == null ? null : connection.remoteAddress();
    return client == null || client.isLoopbackAddress() ? "" : client.getHostAddress();
  }
}
