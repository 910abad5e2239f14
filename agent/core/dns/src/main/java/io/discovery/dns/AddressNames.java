package io.discovery.dns;

import io.discovery.dns.wire.WireName;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Names that contain an address: below {@code addr}, as targets of SRV records, and below {@code
 * arpa}, for reverse lookups (RFC 1035 §3.5, RFC 3596 §2.5).
 */
final class AddressNames {
  private static final WireName IPV4 = Objects.requireNonNull(WireName.of("in-addr.arpa"));
  private static final WireName IPV6 = Objects.requireNonNull(WireName.of("ip6.arpa"));
  private static final int IPV4_LABELS = 4;
  private static final int IPV6_LABELS = 32;

  private AddressNames() {}

  /** The label for the address below {@code addr}. */
  static String label(InetAddress address) {
    return HexFormat.of().formatHex(address.getAddress());
  }

  /** The address of a reverse name, or null if the name is none. */
  static @Nullable InetAddress reversed(WireName name) {
    int end = name.endsWith(IPV4, 0);
    if (end >= 0) {
      return address(numbers(name, end, IPV4_LABELS, 10, 255));
    }
    end = name.endsWith(IPV6, 0);
    byte[] digits = end < 0 ? null : numbers(name, end, IPV6_LABELS, 16, 15);
    if (digits == null) {
      return null;
    }
    byte[] bytes = new byte[IPV6_LABELS / 2];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) (digits[2 * i] << 4 | digits[2 * i + 1]);
    }
    return address(bytes);
  }

  private static @Nullable InetAddress address(byte @Nullable [] bytes) {
    try {
      return bytes == null ? null : InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new IllegalStateException(e); // only for a wrong length
    }
  }

  /**
   * The numbers before {@code end} in reverse order; null unless there are exactly {@code count}.
   */
  private static byte @Nullable [] numbers(
      WireName name, int end, int count, int radix, int largest) {
    byte[] wire = name.bytes();
    byte[] numbers = new byte[count];
    int left = count;
    for (int at = 0; at < end; at += wire[at] + 1) {
      int number = number(new String(wire, at + 1, wire[at], StandardCharsets.US_ASCII), radix);
      if (number < 0 || number > largest || left == 0) {
        return null;
      }
      numbers[--left] = (byte) number;
    }
    return left == 0 ? numbers : null;
  }

  /**
   * Parses one number; -1 if it is invalid or has a sign or leading zeros, so that its name is
   * unique.
   */
  private static int number(String label, int radix) {
    try {
      int number = Integer.parseInt(label, radix);
      return Integer.toString(number, radix).equalsIgnoreCase(label) ? number : -1;
    } catch (NumberFormatException e) {
      return -1;
    }
  }
}
