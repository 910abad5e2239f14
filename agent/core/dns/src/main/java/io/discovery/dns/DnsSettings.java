package io.discovery.dns;

import io.discovery.catalog.values.FoldedNames;
import io.discovery.dns.wire.WireName;
import java.util.List;

/**
 * How names are answered.
 *
 * @param datacenter the datacenter of the catalog; names in answers contain it
 * @param domain the zone, for example {@code discovery.}; the last dot is optional
 * @param altDomain a second name of the same zone, or empty; names in an answer are in the domain
 *     that was asked for
 * @param serverService the service whose instances are the zone's name servers
 * @param onlyPassing whether instances with the status warning are left out; critical ones always
 *     are
 * @param serviceTtls how long caches may keep answers about a service
 * @param nodeTtlSeconds how long caches may keep answers about a node
 * @param negativeTtlSeconds how long caches may keep the answer that a name or record does not
 *     exist
 * @param translateWan whether nodes and services of other datacenters have their WAN addresses
 */
public record DnsSettings(
    String datacenter,
    String domain,
    String altDomain,
    String serverService,
    boolean onlyPassing,
    ServiceTtls serviceTtls,
    int nodeTtlSeconds,
    int negativeTtlSeconds,
    boolean translateWan) {

  /**
   * One second. With Consul's default of 0, a forwarder passes on the queries of all its clients to
   * the agent, and some caches then keep answers for a minimum time of their own. With one second,
   * a forwarder sends one query per second and name, however many clients it has, and a failed
   * instance is gone from every cache one second later.
   */
  public static final int SERVICE_TTL_SECONDS = 1;

  /** Addresses of machines change rarely, but a rebuilt machine must be found soon. */
  public static final int NODE_TTL_SECONDS = 5;

  /** Short, because many names are asked for just before they are registered. */
  public static final int NEGATIVE_TTL_SECONDS = 1;

  /** RFC 2181 §8: a TTL has 31 bits. */
  private static final String TTL_RULE =
      " is not between 0 and 2147483647 seconds; set a value in that range, such as 1";

  public DnsSettings {
    datacenter = FoldedNames.fold(datacenter);
    requireName("datacenter", datacenter, "letters, digits and hyphens");
    requireName("domain", domain, "a name such as \"discovery.\"");
    if (!altDomain.isEmpty()) {
      requireName("alt_domain", altDomain, "a name such as \"consul.\", or omit alt_domain");
    }
    requireTtl("service_ttl", serviceTtls.defaultTtl());
    serviceTtls.byName().forEach((name, ttl) -> requireTtl("service_ttl." + name, ttl));
    requireTtl("node_ttl", nodeTtlSeconds);
    requireTtl("soa min_ttl", negativeTtlSeconds);
  }

  /** The defaults: the domain {@code discovery.} with the second name {@code consul.}. */
  public static DnsSettings of(String datacenter) {
    return new DnsSettings(
        datacenter,
        "discovery.",
        "consul.",
        "consul",
        false,
        ServiceTtls.of(SERVICE_TTL_SECONDS),
        NODE_TTL_SECONDS,
        NEGATIVE_TTL_SECONDS,
        false);
  }

  /** The zone under each of its names; the main one is first. */
  public List<Zone> zones() {
    return altDomain.isEmpty()
        ? List.of(Zone.of(domain))
        : List.of(Zone.of(domain), Zone.of(altDomain));
  }

  /** Whether WAN addresses are answered for a datacenter, which is folded; empty: this one. */
  boolean usesWan(String of) {
    return translateWan && !of.isEmpty() && !of.equals(datacenter);
  }

  private static void requireName(String key, String value, String remedy) {
    if (WireName.of(value) == null || value.equals(".")) {
      throw new IllegalArgumentException(
          key + " \"" + value + "\" cannot be part of a DNS name; use " + remedy);
    }
  }

  private static void requireTtl(String key, int seconds) {
    if (seconds < 0) {
      throw new IllegalArgumentException(key + " " + seconds + TTL_RULE);
    }
  }
}
