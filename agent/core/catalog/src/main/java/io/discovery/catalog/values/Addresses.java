package io.discovery.catalog.values;

import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** Addresses in the catalog: an IP literal or a host name. */
public final class Addresses {
  private static final int IPV4_DOTS = 3;

  private Addresses() {}

  /** The IP address if the text is a literal of one, else null. Names are never resolved. */
  public static @Nullable InetAddress literal(String text) {
    // A zone index ("%eth0") is valid on one machine only.
    boolean ipv6 = text.indexOf(':') >= 0 && text.indexOf('%') < 0;
    if (!ipv6 && !looksLikeIpv4(text)) {
      return null;
    }
    try {
      return InetAddress.ofLiteral(text);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** Requires four numbers: the JDK also accepts shorter forms, which are valid host names. */
  private static boolean looksLikeIpv4(String text) {
    int dots = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '.') {
        dots++;
      } else if (c < '0' || c > '9') {
        return false;
      }
    }
    return dots == IPV4_DOTS;
  }

  /** Makes all spellings of one IP address equal; other texts are not changed. */
  public static String fold(String text) {
    InetAddress address = literal(text);
    return address == null ? text : address.getHostAddress();
  }
}
