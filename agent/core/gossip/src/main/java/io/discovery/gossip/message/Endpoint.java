package io.discovery.gossip.message;

import java.net.InetAddress;

/**
 * Address of a member for packets and for streams.
 *
 * @param address an IP address, which needs no name lookup
 * @param port 0 to 65535
 */
public record Endpoint(InetAddress address, int port) {
  /** {@code 10.0.0.1:8301}, {@code [fd00::1]:8301}. */
  @Override
  public String toString() {
    String host = address.getHostAddress();
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }
}
