package io.discovery.os;

/**
 * A host and a port in the usual notation: {@code web:80}, {@code 10.0.0.1:80}, {@code
 * [fd00::1]:80}.
 *
 * @param host a name or an IP address, without brackets
 */
public record HostPort(String host, int port) {
  /**
   * Parses this notation.
   *
   * @throws IllegalArgumentException if the port is missing or not a number
   */
  public static HostPort of(String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 0) {
      throw new IllegalArgumentException("\"" + text + "\" has no port");
    }
    String host = text.substring(0, colon);
    return new HostPort(
        host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
        Integer.parseInt(text.substring(colon + 1)));
  }

  /** Returns the host as a URL has it: an IPv6 address is in brackets. */
  public String urlHost() {
    return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
  }

  @Override
  public String toString() {
    return urlHost() + ":" + port;
  }
}
