package io.discovery.dns;

import io.discovery.catalog.values.FoldedNames;
import java.util.Map;
import java.util.TreeMap;

/**
 * How long caches may keep answers about a service, in seconds. An entry for the service's name
 * applies first, then the longest matching prefix that ends with a star ({@code web-*}), and
 * otherwise {@code defaultTtl}.
 */
public record ServiceTtls(Map<String, Integer> byName, int defaultTtl) {
  private static final String WILDCARD = "*";

  public ServiceTtls {
    Map<String, Integer> folded = new TreeMap<>();
    byName.forEach((name, ttl) -> folded.put(FoldedNames.fold(name), ttl));
    byName = folded;
  }

  /** The same TTL for all services. */
  public static ServiceTtls of(int seconds) {
    return new ServiceTtls(Map.of(), seconds);
  }

  /** The TTL of a service. */
  public int of(String service) {
    if (byName.isEmpty()) {
      return defaultTtl;
    }
    String name = FoldedNames.fold(service);
    Integer ttl = byName.get(name);
    for (int length = name.length(); ttl == null && length > 0; length--) {
      ttl = byName.get(name.substring(0, length) + WILDCARD);
    }
    return ttl == null ? defaultTtl : ttl;
  }
}
