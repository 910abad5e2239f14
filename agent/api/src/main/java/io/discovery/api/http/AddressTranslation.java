package io.discovery.api.http;

import io.discovery.acl.Caller;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.values.Versioned;
import io.discovery.dns.WanAddresses;
import org.jspecify.annotations.Nullable;

/**
 * {@code translate_wan_addrs} for HTTP. The setting of the client's agent counts, but a server
 * makes the answer, often in another datacenter. So that agent adds a parameter to the request,
 * which all versions pass on.
 *
 * @param wan whether the client gets WAN addresses
 */
public record AddressTranslation(boolean wan) {
  /** Its value is the datacenter of the client. */
  private static final String PARAMETER = "wan-addresses-outside";

  /** How the client of a request sees the addresses of a datacenter. */
  public static AddressTranslation of(HttpExchange exchange, String datacenter) {
    String client = exchange.query().text(PARAMETER);
    return new AddressTranslation(!client.isEmpty() && !client.equalsIgnoreCase(datacenter));
  }

  /** The query of a request to an agent of that datacenter which translates for its own clients. */
  public static @Nullable String query(Request request, String datacenter) {
    String query = request.query();
    boolean ownClient = request.via() == null && !(request.caller() instanceof Caller.Remote);
    return ownClient && request.method().equals("GET")
        ? (query == null ? "" : query + "&") + parameter(datacenter)
        : query;
  }

  /** Adds the client's datacenter to the target with which its request is forwarded. */
  public static String target(HttpExchange exchange, String uri) {
    String client = exchange.query().text(PARAMETER);
    return client.isEmpty() || uri.endsWith(parameter(client))
        ? uri
        : uri + (uri.contains("?") ? "&" : "?") + parameter(client);
  }

  private static String parameter(String datacenter) {
    return PARAMETER + "=" + PercentEncoding.encode(datacenter);
  }

  /** The instance as the client gets it. */
  public Instance instance(Instance of) {
    return wan ? WanAddresses.of(of) : of;
  }

  /** The node as the client gets it. */
  public Versioned<Node> node(Versioned<Node> of) {
    return wan ? WanAddresses.of(of) : of;
  }
}
