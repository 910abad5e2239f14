package io.discovery.config.keys;

import io.discovery.os.AddressRange;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * One address of a network interface of this host.
 *
 * @param bits length of the network's prefix
 * @param isDefault whether the default route uses the interface
 */
record InterfaceAddress(String name, InetAddress address, int bits, boolean up, boolean isDefault) {
  /** The blocks of RFC 6890 that routers do not forward. */
  private static final List<AddressRange> UNFORWARDED =
      ranges(
          "0.0.0.0/8",
          "127.0.0.0/8",
          "169.254.0.0/16",
          "192.0.0.0/24",
          "192.0.2.0/24",
          "198.51.100.0/24",
          "203.0.113.0/24",
          "240.0.0.0/4",
          "::/127",
          "2001:db8::/32",
          "2001:10::/28",
          "fe80::/10");

  /** Its other blocks. */
  private static final List<AddressRange> PRIVATE =
      ranges(
          "10.0.0.0/8",
          "100.64.0.0/10",
          "172.16.0.0/12",
          "192.88.99.0/24",
          "192.168.0.0/16",
          "198.18.0.0/15",
          "64:ff9b::/96",
          "100::/64",
          "2001::/23",
          "2002::/16",
          "fc00::/7");

  private static List<AddressRange> ranges(String... texts) {
    return Stream.of(texts).map(AddressRange::parse).toList();
  }

  /** All addresses, in the order of the kernel's interface numbers. */
  static List<InterfaceAddress> ofHost() throws IOException {
    List<String> routes = Files.readAllLines(Path.of("/proc/net/route"));
    List<NetworkInterface> interfaces = Collections.list(NetworkInterface.getNetworkInterfaces());
    interfaces.sort(Comparator.comparingInt(NetworkInterface::getIndex));
    List<InterfaceAddress> all = new ArrayList<>();
    for (NetworkInterface each : interfaces) {
      String name = each.getName();
      boolean isDefault = routes.stream().anyMatch(line -> line.startsWith(name + "\t00000000\t"));
      // The JDK lists an interface's addresses in reverse, the primary one last.
      for (var one : each.getInterfaceAddresses().reversed()) {
        all.add(
            new InterfaceAddress(
                name, one.getAddress(), one.getNetworkPrefixLength(), each.isUp(), isDefault));
      }
    }
    return all;
  }

  boolean isIpv4() {
    return address instanceof Inet4Address;
  }

  boolean isForwardable() {
    return UNFORWARDED.stream().noneMatch(range -> range.contains(address));
  }

  boolean isPrivate() {
    return PRIVATE.stream().anyMatch(range -> range.contains(address));
  }

  /** The address without the scope that the JDK appends to IPv6. */
  String text() {
    return address.getHostAddress().replaceFirst("%.*", "");
  }
}
