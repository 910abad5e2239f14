package io.discovery.migration;

import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.tls.TlsFiles;
import java.time.Duration;
import java.util.List;

/**
 * The key {@code consul_mirror}.
 *
 * @param enabled false removes all mirrored entries
 * @param addresses of Consul's agents, tried in turn
 * @param datacenter Consul's name for it; empty if it is the same as ours
 * @param token empty for none, or if it is in {@code tokenFile}
 * @param tokenFile empty for none
 * @param serverName required in Consul's certificate; empty for the host of the address
 * @param handover how long the entries of a Consul agent that has left are kept
 */
public record MirrorSettings(
    boolean enabled,
    List<HttpUrl> addresses,
    String datacenter,
    Secret token,
    String tokenFile,
    TlsFiles tls,
    String serverName,
    Duration interval,
    Duration handover) {
  public MirrorSettings {
    addresses = List.copyOf(addresses);
  }
}
