package io.discovery.federation;

import java.util.List;
import java.util.Set;

/**
 * An entry of the configuration key {@code datacenters}.
 *
 * @param name in lower case
 * @param servers some or all of its servers, {@code host:port}
 * @param dial false if only its servers open connections
 * @param readOnly whether its requests may only read
 * @param tls false if connections to it use no TLS although this server has a certificate
 * @param caFile the authority of its certificates; empty: that of this datacenter
 * @param crlFile revocation lists of that authority, or empty
 * @param certnames names of its servers' certificates, in lower case; empty: the hosts of {@code
 *     servers}
 */
public record DatacenterSettings(
    String name,
    List<String> servers,
    boolean dial,
    boolean readOnly,
    boolean tls,
    String caFile,
    String crlFile,
    Set<String> certnames) {
  public DatacenterSettings {
    servers = List.copyOf(servers);
    certnames = Set.copyOf(certnames);
  }
}
