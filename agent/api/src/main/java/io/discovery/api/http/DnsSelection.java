package io.discovery.api.http;

/**
 * The parameter {@code in-dns}, which asks for the instances that DNS answers. That depends on
 * {@code dns_config.only_passing} of the client's agent, but a server makes the answer, possibly in
 * another datacenter. So that agent adds its setting to the request, and all versions pass it on.
 */
public final class DnsSelection {
  private static final String PARAMETER = "in-dns";
  private static final String SETTING = "dns-only-passing";

  private DnsSelection() {}

  public static boolean isRequested(Query query) {
    return query.flag(PARAMETER);
  }

  /**
   * Whether the client's DNS leaves out instances with a warning.
   *
   * @param own the setting of this agent
   */
  public static boolean onlyPassing(Query query, boolean own) {
    return query.has(SETTING) ? query.flag(SETTING) : own;
  }

  /** The target with which an agent with that setting forwards a request. */
  public static String target(HttpExchange exchange, boolean own) {
    String uri = exchange.request().uri();
    Query query = exchange.query();
    return query.has(PARAMETER) && !query.has(SETTING) ? uri + "&" + SETTING + "=" + own : uri;
  }
}
