package io.discovery.dns.wire;

/**
 * The times of an SOA record that control secondary servers (RFC 1035 §3.3.13), in seconds.
 *
 * @param refresh between two queries for the serial
 * @param retry the same after a query has failed
 * @param expire how long a secondary answers without reaching a server
 */
public record SoaTimers(int refresh, int retry, int expire) {
  /** Consul's values, for a zone without secondary servers, in which they have no effect. */
  public static final SoaTimers UNUSED = new SoaTimers(3600, 600, 86_400);
}
