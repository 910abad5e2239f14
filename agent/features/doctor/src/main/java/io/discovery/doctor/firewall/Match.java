package io.discovery.doctor.firewall;

import io.discovery.os.AddressRange;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** Whether a condition holds for a packet, in three-valued logic. */
enum Match {
  NO,
  MAYBE,
  YES;

  static Match of(boolean holds) {
    return holds ? YES : NO;
  }

  /** Whether the address is in a network, such as {@code 10.0.0.0/8}. */
  static Match inNetwork(@Nullable InetAddress address, String network) {
    try {
      AddressRange range = AddressRange.parse(network);
      if (address == null) {
        return range.network().isLoopbackAddress() || range.network().isMulticastAddress()
            ? NO
            : MAYBE;
      }
      return of(range.contains(address));
    } catch (IllegalArgumentException e) {
      return MAYBE;
    }
  }

  Match and(Match other) {
    return compareTo(other) < 0 ? this : other;
  }

  Match or(Match other) {
    return compareTo(other) > 0 ? this : other;
  }

  Match negatedIf(boolean negated) {
    return negated && this != MAYBE ? of(this == NO) : this;
  }
}
