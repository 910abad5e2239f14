package io.discovery.external;

import io.discovery.catalog.values.Addresses;
import io.discovery.document.Fields;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.AddressRange;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Where checks that clients have registered may connect. No name is resolved to decide that. */
record AllowedTargets(List<String> entries) {
  private static final String NAME = "(\\*\\.)?[a-z0-9][a-z0-9_.-]*";

  static List<String> read(Fields fields, String key) {
    List<String> valid = new ArrayList<>();
    for (String given : fields.textList(key)) {
      String each = given.toLowerCase(Locale.ROOT);
      if (range(each) != null || each.matches(NAME)) {
        valid.add(each);
      } else {
        fields.refuse(
            key,
            "has an entry that is neither a network nor a host name",
            "write entries such as 192.0.2.0/24, db1.example.lan or *.example.lan");
      }
    }
    return valid;
  }

  private static @Nullable AddressRange range(String entry) {
    try {
      return entry.contains("/") ? AddressRange.parse(entry) : null;
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  boolean allows(CheckKind kind) {
    return switch (kind) {
      case CheckKind.Tcp it -> allows(it.host());
      case CheckKind.Udp it -> allows(it.host());
      case CheckKind.Grpc it -> allows(it.host());
      case CheckKind.H2Ping it -> allows(it.host());
      // A redirect could lead anywhere.
      case CheckKind.Http it -> !it.followRedirects() && allows(it.url().host());
      default -> false;
    };
  }

  private boolean allows(String host) {
    InetAddress literal = Addresses.literal(host);
    String name = host.toLowerCase(Locale.ROOT);
    for (String each : entries) {
      AddressRange range = range(each);
      boolean matches =
          range != null
              ? literal != null && range.contains(literal)
              : name.equals(each)
                  || (literal == null && each.startsWith("*.") && name.endsWith(each.substring(1)));
      if (matches) {
        return true;
      }
    }
    return false;
  }
}
