package io.discovery.os;

import java.net.InetAddress;
import java.util.Arrays;

/** A network in CIDR notation, or one address. Immutable. */
public record AddressRange(InetAddress network, int bits) {
  /**
   * Parses {@code 192.0.2.0/24}, {@code 2001:db8::/32} or an address alone.
   *
   * @throws IllegalArgumentException if the text is none of these
   */
  public static AddressRange parse(String text) {
    int slash = text.indexOf('/');
    InetAddress network = InetAddress.ofLiteral(slash < 0 ? text : text.substring(0, slash));
    int all = Byte.SIZE * network.getAddress().length;
    int bits = slash < 0 ? all : Integer.parseInt(text.substring(slash + 1));
    // Java reads 10.1 as 10.0.0.1, which is not the network that 10.1/16 means.
    boolean abbreviated = !text.contains(":") && !text.startsWith(network.getHostAddress());
    if (bits < 0 || bits > all || abbreviated) {
      throw new IllegalArgumentException("not a network: " + text);
    }
    return new AddressRange(network, bits);
  }

  /** Whether the address is in the network. */
  public boolean contains(InetAddress address) {
    byte[] ours = network.getAddress();
    byte[] theirs = address.getAddress();
    if (ours.length != theirs.length) {
      return false;
    }
    int at = Arrays.mismatch(ours, theirs);
    return at < 0
        || at * Byte.SIZE
                + Integer.numberOfLeadingZeros(
                    (ours[at] ^ theirs[at]) << (Integer.SIZE - Byte.SIZE))
            >= bits;
  }
}
