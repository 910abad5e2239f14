package io.discovery.doctor.firewall;

import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * The first packet of a connection from another machine to this one. Null stands for unknown.
 *
 * @param protocol {@code tcp} or {@code udp}
 * @param device name of the interface on which it arrives
 */
public record Packet(
    boolean ipv6,
    String protocol,
    int port,
    @Nullable InetAddress source,
    @Nullable InetAddress destination,
    @Nullable String device) {

  /** Whether it has the protocol with that name or number. */
  boolean has(String name) {
    return name.equals(protocol) || name.equals(protocol.equals("tcp") ? "6" : "17");
  }

  /** Whether it arrives on an interface; the name may end with the wildcard. */
  Match arrivesOn(String name, String wildcard) {
    if (device == null) {
      return name.equals("lo") ? Match.NO : Match.MAYBE;
    }
    return Match.of(
        name.endsWith(wildcard)
            ? device.startsWith(name.substring(0, name.length() - 1))
            : device.equals(name));
  }
}
