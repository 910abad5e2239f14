package io.discovery.document.url;

import io.discovery.document.secret.Secret;
import java.net.IDN;
import java.net.Inet4Address;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the host of a URL. */
final class Host {
  /** An address, with an optional zone after {@code %25} (RFC 6874) or {@code %}. */
  private static final Pattern IPV6 =
      Pattern.compile("\\[([0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*)(?:%(?:25)?([A-Za-z0-9._~-]+))?\\]");

  /** The forbidden host code points of the WHATWG URL Standard, and those that curl adds. */
  private static final Pattern FORBIDDEN =
      Pattern.compile("[\\x00-\\x20\\x7f\"#$%&'()*+,/:;<=>?@\\[\\\\\\]^`{|}!]");

  /**
   * IDNA 2003, which the JDK implements, replaces these letters by others. IDNA 2008, which
   * registries use, does not. So the request could go to the wrong host.
   */
  private static final Pattern AMBIGUOUS = Pattern.compile("[ß\u03c2\u200c\u200d]");

  private static final Pattern NUMBERS =
      Pattern.compile("(?:0[xX][0-9A-Fa-f]*|[0-9]+)(?:\\.(?:0[xX][0-9A-Fa-f]*|[0-9]+)){0,3}");

  private Host() {}

  /** A name in ASCII, or an IP address without brackets. */
  static String of(String written) throws URISyntaxException {
    if (written.startsWith("[")) {
      Matcher ipv6 = IPV6.matcher(written);
      if (!ipv6.matches()) {
        throw invalid("the brackets do not contain an IPv6 address");
      }
      return ipv6.group(2) == null ? ipv6.group(1) : ipv6.group(1) + "%" + ipv6.group(2);
    }
    String name = ascii(new String(Escapes.decode(written), StandardCharsets.UTF_8));
    if (name.isEmpty()) {
      throw invalid("it has no host");
    }
    if (FORBIDDEN.matcher(name).find()) {
      throw invalid("the host contains a character that is not allowed in host names");
    }
    return NUMBERS.matcher(name).matches() ? ipv4(name) : name;
  }

  /** The message of the exception would otherwise contain the URL, with its secrets. */
  static URISyntaxException invalid(String reason) {
    return new URISyntaxException(Secret.HIDDEN, reason);
  }

  private static String ascii(String name) throws URISyntaxException {
    if (name.chars().allMatch(c -> c < 0x80)) {
      return name;
    }
    try {
      if (!AMBIGUOUS.matcher(name).find()) {
        return IDN.toASCII(name);
      }
    } catch (RuntimeException e) {
      // The name contains letters that IDNA does not allow. For a label that is far too long, the
      // JDK throws a plain RuntimeException.
    }
    throw invalid("the host name is not ASCII, and must be given in Punycode (xn--...)");
  }

  /**
   * The dotted form of an address that inet_aton(3) accepts, such as {@code 127.1} or {@code
   * 0x7f000001}; other numbers are names.
   */
  private static String ipv4(String numbers) {
    try {
      return Inet4Address.ofPosixLiteral(numbers).getHostAddress();
    } catch (IllegalArgumentException e) {
      return numbers;
    }
  }
}
