package io.discovery.config.keys;

import io.discovery.config.schema.ConfigSection;
import io.discovery.document.DisplayText;
import io.discovery.document.Fields;
import io.discovery.os.AddressRange;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * The networks to which a key restricts something.
 *
 * @param restricted whether the key has entries; one that is invalid allows nobody
 */
public record AllowedNetworks(boolean restricted, List<AddressRange> ranges) {
  public static final AllowedNetworks ALL = new AllowedNetworks(false, List.of());

  public boolean allows(InetAddress address) {
    return !restricted || ranges.stream().anyMatch(each -> each.contains(address));
  }

  /** Adds the networks of one more source. */
  static AllowedNetworks read(Fields fields, String key, AllowedNetworks before) {
    List<AddressRange> ranges = new ArrayList<>(before.ranges);
    for (String each : LenientFields.texts(fields, key)) {
      try {
        ranges.add(AddressRange.parse(each.strip()));
      } catch (IllegalArgumentException e) {
        fields.notice(
            key,
            "contains "
                + DisplayText.quoted(each)
                + ", which is not a network and so matches no client",
            "write a network such as 192.0.2.0/24");
      }
    }
    return new AllowedNetworks(
        before.restricted || ConfigSection.isSet(fields, key), List.copyOf(ranges));
  }
}
