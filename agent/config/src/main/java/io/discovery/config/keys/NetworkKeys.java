package io.discovery.config.keys;

import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.ConfigValues;
import io.discovery.document.Fields;
import io.discovery.document.Value;
import java.util.List;
import java.util.Map;

/** The addresses of this node, and the ports for other agents. */
public final class NetworkKeys {
  static final ConfigSection SECTION =
      new ConfigSection()
          .describe("addresses", "Addresses on which individual listeners accept clients.")
          .describe(
              "advertise_addr_wan",
              "Address of this node for other datacenters. Default: advertise_addr.")
          .describe("ports", "The ports on which the agent listens; -1 turns a port off.");

  public static final int DEFAULT_SERVER_PORT = 8300;
  public static final int DEFAULT_WAN_PORT = 8302;

  public static final ConfigKey<Integer> SERVER_PORT =
      SECTION
          .port("ports.server", DEFAULT_SERVER_PORT)
          .doc(
              "Port on which servers accept other servers and client agents. It can be turned off"
                  + " only if the datacenter has one server and no client agents. Default: 8300.");
  public static final ConfigKey<Integer> GOSSIP_PORT =
      SECTION.port("ports.serf_lan", 8301).doc("Port of gossip, for UDP and TCP. Default: 8301.");

  /** Nothing listens there; in an address of another datacenter it stands for the server port. */
  public static final ConfigKey<Integer> WAN_PORT =
      SECTION
          .port("ports.serf_wan", DEFAULT_WAN_PORT)
          .doc(
              "Consul's WAN gossip port; the agent does not listen on it. If an address in"
                  + " retry_join_wan uses this port, the agent connects to that host's server port"
                  + " instead. Default: 8302.");

  public static final ConfigKey<String> BIND =
      SECTION
          .text("bind_addr", "0.0.0.0")
          .check((key, text) -> Addresses.checked(key, AddressTemplate.expand(key, text)))
          .doc("Address for traffic between agents. Default: 0.0.0.0, all addresses.");

  public static final ConfigKey<String> GIVEN_ADVERTISE =
      SECTION
          .text("advertise_addr", "")
          .check(Addresses::optional)
          .doc(
              "Address of this node for other agents. Default: bind_addr, or the last address,"
                  + " or the one that leads to the servers.");

  public static final ConfigKey<String> CLIENT =
      SECTION
          .text("client_addr", "127.0.0.1")
          .check(Addresses::several)
          .doc("Addresses for HTTP and DNS, separated by spaces. Default: 127.0.0.1.");

  public static final ConfigKey<Map<String, String>> TAGGED_ADDRESSES =
      SECTION
          .map("tagged_addresses", Fields::textMap)
          .also("advertise_addr_wan", NetworkKeys::wanAddress)
          .doc(
              "Further addresses of this node by role, such as wan or lan_ipv6."
                  + " See docs/integrate/dns.md.");

  static {
    for (String role : List.of("lan_ipv4", "lan_ipv6", "wan_ipv4", "wan_ipv6")) {
      String key = "advertise_addr_" + role.replace("lan_", "");
      SECTION.describe(key, "Sets " + role + " in tagged_addresses.");
      TAGGED_ADDRESSES.also(key, (fields, name, tagged) -> ofFamily(fields, name, role, tagged));
    }
  }

  public static final ConfigKey<Boolean> TRANSLATE_WAN =
      SECTION
          .bool("translate_wan_addrs", false)
          .doc(
              "Whether answers about other datacenters contain WAN addresses."
                  + " See docs/integrate/dns.md. Default: false.");

  private NetworkKeys() {}

  /** Earlier versions accepted any value, so one that cannot be used is only reported. */
  private static Map<String, String> wanAddress(
      Fields fields, String key, Map<String, String> tagged) {
    if (fields.raw(key) instanceof Value.Text(var _, String address)
        && io.discovery.catalog.values.Addresses.literal(address) != null) {
      return ConfigSection.merged(
          tagged, Map.of("wan", address, address.contains(":") ? "wan_ipv6" : "wan_ipv4", address));
    }
    if (ConfigSection.isSet(fields, key)) {
      fields.notice(
          key, "is not an IP address, and is ignored", "write an address such as 192.0.2.7");
    }
    return tagged;
  }

  /** As tolerant as {@link #wanAddress}. */
  private static Map<String, String> ofFamily(
      Fields fields, String key, String role, Map<String, String> tagged) {
    boolean six = role.endsWith("6");
    if (fields.raw(key) instanceof Value.Text(var _, String address)
        && io.discovery.catalog.values.Addresses.literal(address) != null
        && address.contains(":") == six) {
      return ConfigSection.merged(tagged, Map.of(role, address));
    }
    if (ConfigSection.isSet(fields, key)) {
      fields.notice(
          key,
          "is not an " + (six ? "IPv6" : "IPv4") + " address, and is ignored",
          "write an address such as " + (six ? "2001:db8::7" : "192.0.2.7"));
    }
    return tagged;
  }

  /** The words of a key below {@code addresses}; by default those of {@code client_addr}. */
  static List<String> orClient(ConfigValues config, ConfigKey<String> key) {
    return Addresses.words(config.get(config.get(key).isBlank() ? CLIENT : key));
  }
}
