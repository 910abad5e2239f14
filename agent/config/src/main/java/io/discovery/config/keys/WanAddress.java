package io.discovery.config.keys;

import io.discovery.config.schema.ConfigException;
import org.jspecify.annotations.Nullable;

/** The address of a server in another datacenter, as operators write it. */
public final class WanAddress {
  private static final int HIGHEST_PORT = 65_535;

  private WanAddress() {}

  /**
   * Returns {@code host:port} of the server port, or null if the text is no address. Consul's
   * configurations name the port of its WAN gossip, which stands for the server port.
   *
   * @param serverPort used if the text has no port
   */
  public static @Nullable String parse(String text, int serverPort) {
    String address = text.strip();
    String host;
    try {
      host = Addresses.host("", address);
    } catch (ConfigException e) {
      return null;
    }
    int port =
        address.startsWith(host + ":")
            ? Integer.parseInt(address.substring(host.length() + 1))
            : serverPort;
    return port == 0 || port > HIGHEST_PORT
        ? null
        : host + ":" + (port == NetworkKeys.DEFAULT_WAN_PORT ? serverPort : port);
  }
}
