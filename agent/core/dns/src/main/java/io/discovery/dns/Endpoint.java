package io.discovery.dns;

import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.values.Addresses;
import io.discovery.dns.wire.WireName;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The addresses that DNS answers for a node or an instance: its address, of which the tagged
 * addresses replace or add one family each. A tagged address of another family is ignored.
 *
 * @param alias the address, if it is a name
 * @param prefersIpv6 whether the registered address is an IPv6 address
 * @param ofNode whether these are the addresses of a node, to which an instance has added nothing
 */
public record Endpoint(
    @Nullable InetAddress ipv4,
    @Nullable InetAddress ipv6,
    @Nullable WireName alias,
    boolean prefersIpv6,
    boolean ofNode) {

  /** The addresses of an instance for its own datacenter. */
  public static Endpoint of(Instance instance) {
    return of(instance, /* wan= */ false, null);
  }

  /**
   * @param wan whether the client is in another datacenter and gets the WAN addresses
   * @param asked the name of the question; an address that is this name stands for the node's
   */
  static Endpoint of(Instance instance, boolean wan, @Nullable WireName asked) {
    Service service = instance.service().value();
    Endpoint own = service.address().isEmpty() ? null : parse(service.address());
    if (own == null || (asked != null && asked.equals(own.alias))) {
      own = of(instance.node().value(), wan);
    }
    return own.withTagged(service.address(), service.taggedAddresses(), wan);
  }

  static Endpoint of(Node node, boolean wan) {
    Endpoint all = parse(node.address()).withTagged(node.address(), node.taggedAddresses(), wan);
    return new Endpoint(all.ipv4, all.ipv6, all.alias, all.prefersIpv6, true);
  }

  /** The port of an instance; only the tagged address {@code wan} can replace it. */
  static int port(Service service, boolean wan) {
    ServiceAddress tagged = wan ? service.taggedAddresses().get("wan") : null;
    return tagged == null || tagged.port() == 0 ? service.port() : tagged.port();
  }

  /** The IP addresses, at most one of each family. */
  public List<InetAddress> addresses() {
    if (ipv4 == null) {
      return ipv6 == null ? List.of() : List.of(ipv6);
    }
    return ipv6 == null ? List.of(ipv4) : List.of(ipv4, ipv6);
  }

  /** The one address for an SRV record; null if that is the alias, or if there is none. */
  @Nullable InetAddress primary() {
    return prefersIpv6 || (ipv4 == null && alias == null) ? ipv6 : ipv4;
  }

  private static Endpoint parse(String address) {
    InetAddress literal = Addresses.literal(address);
    if (literal == null) {
      return new Endpoint(null, null, WireName.of(address), false, false);
    }
    return literal instanceof Inet4Address
        ? new Endpoint(literal, null, null, false, false)
        : new Endpoint(null, literal, null, true, false);
  }

  /**
   * Agents repeat the address under all roles that are not set. Such a default must not hide the
   * address {@code wan}, so only those count that differ.
   */
  private Endpoint withTagged(String address, Map<String, ?> tagged, boolean wan) {
    if (tagged.isEmpty()) {
      return this;
    }
    Endpoint lan = with(literal(tagged, "lan_ipv4", address), literal(tagged, "lan_ipv6", address));
    if (!wan) {
      return lan;
    }
    String general = text(tagged, "wan");
    Endpoint base = general.isEmpty() || general.equals(address) ? lan : lan.with(parse(general));
    InetAddress four = literal(tagged, "wan_ipv4", address);
    InetAddress six = literal(tagged, "wan_ipv6", address);
    return base.with(
        Objects.equals(four, lan.ipv4) ? null : four, Objects.equals(six, lan.ipv6) ? null : six);
  }

  /** A name replaces all addresses, an IP address that of its family and the alias. */
  private Endpoint with(Endpoint other) {
    if (other.addresses().isEmpty()) {
      return other.alias == null ? this : other;
    }
    Endpoint both = with(other.ipv4, other.ipv6);
    return new Endpoint(both.ipv4, both.ipv6, null, other.prefersIpv6, false);
  }

  private Endpoint with(@Nullable InetAddress four, @Nullable InetAddress six) {
    boolean hasFour = four instanceof Inet4Address;
    boolean hasSix = six instanceof Inet6Address;
    return hasFour || hasSix
        ? new Endpoint(hasFour ? four : ipv4, hasSix ? six : ipv6, alias, prefersIpv6, false)
        : this;
  }

  private static @Nullable InetAddress literal(Map<String, ?> tagged, String role, String unless) {
    String text = text(tagged, role);
    return text.equals(unless) ? null : Addresses.literal(text);
  }

  /** The values are texts for a node, and have a port for a service. */
  private static String text(Map<String, ?> tagged, String role) {
    Object value = tagged.get(role);
    return value instanceof ServiceAddress of ? of.address() : Objects.toString(value, "");
  }
}
