package io.discovery.config.keys;

import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.transfer.TransferSettings;
import io.discovery.document.Fields;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The name server. */
public final class DnsKeys {
  static final ConfigSection SECTION =
      new ConfigSection()
          .describe(
              "dns_config",
              "Which instances DNS answers contain, and how long they may be cached.");

  public static final ConfigKey<Integer> PORT =
      SECTION.port("ports.dns", 8600).doc("Port of DNS, for UDP and TCP. Default: 8600.");

  private static final ConfigKey<String> GIVEN_ADDRESSES =
      SECTION
          .text("addresses.dns", "")
          .check(Addresses::several)
          .doc("IP addresses on which DNS listens, separated by spaces. Default: client_addr.");

  /** IP addresses on which DNS listens. */
  public static final ConfigKey<List<String>> ADDRESSES =
      SECTION.derive(config -> NetworkKeys.orClient(config, GIVEN_ADDRESSES));

  public static final ConfigKey<String> DOMAIN =
      domain("domain", "discovery").doc("DNS domain that the agent serves. Default: discovery.");

  /** Empty: none. */
  public static final ConfigKey<String> ALT_DOMAIN =
      domain("alt_domain", "consul")
          .doc("Second DNS domain that the agent serves. Default: consul.");

  /** Those of the two that are set. */
  public static final ConfigKey<List<String>> DOMAINS =
      SECTION.derive(config ->
          Stream.of(DOMAIN, ALT_DOMAIN).map(config::get).filter(it -> !it.isEmpty()).toList());

  public static final ConfigKey<Duration> NODE_TTL =
      SECTION
          .duration("dns_config.node_ttl", Duration.ofSeconds(DnsSettings.NODE_TTL_SECONDS))
          .doc("How long resolvers may cache an answer about a node. Default: 5s.");

  public static final ConfigKey<Boolean> ONLY_PASSING =
      SECTION
          .bool("dns_config.only_passing", false)
          .doc(
              "Whether DNS also leaves out instances that have a check with a warning. Default:"
                  + " false.");

  /** Age up to which the last known data is served; the default is Consul's. */
  public static final ConfigKey<Duration> MAX_STALE =
      SECTION
          .duration("dns_config.max_stale", Duration.ofDays(3_650))
          .doc(
              "Maximum age of the cached data that DNS serves while no server can be"
                  + " reached. Default: ten years.");

  public static final ConfigKey<List<String>> KEEP_SERVICES =
      SECTION
          .texts("dns_config.keep_services")
          .doc(
              "Services that a client agent always caches, even before the first query, so that"
                  + " they resolve while no server is reachable. Default: none.");

  /** By service name, by prefix with a star, and the default under a star alone. */
  public static final ConfigKey<Map<String, Duration>> SERVICE_TTLS =
      SECTION
          .map("dns_config.service_ttl", Fields::durations)
          .doc(
              "How long resolvers may cache an answer about a service. An object whose keys are"
                  + " names of services, prefixes such as web-*, or * for all others."
                  + " Default: 1s.");

  public static final ConfigKey<Duration> NEGATIVE_TTL =
      SECTION
          .duration("dns_config.soa.min_ttl", Duration.ofSeconds(DnsSettings.NEGATIVE_TTL_SECONDS))
          .doc(
              "How long resolvers may cache the answer that a name or a record does not exist."
                  + " Default: 1s.");

  private static final ConfigKey<List<String>> GIVEN_RECURSORS =
      SECTION
          .texts("recursors")
          .doc(
              "Name servers (IP or IP:port) for names outside the agent's domains, queried in the"
                  + " listed order. Default: none.");

  public static final ConfigKey<List<InetSocketAddress>> RECURSORS =
      SECTION.derive(config -> Addresses.recursors(config.get(GIVEN_RECURSORS)));

  /** Empty if nobody may transfer the zones. The last source with the key sets all of it. */
  public static final ConfigKey<Optional<TransferSettings>> TRANSFERS =
      SECTION
          .<Optional<TransferSettings>>key(
              "zone_transfer",
              Optional.empty(),
              (fields, name, _) ->
                  Optional.ofNullable(fields.child(name)).map(ZoneTransferSection::read))
          .doc(
              "Secondary name servers that may copy the zone. See"
                  + " docs/integrate/zone-transfer.md.");

  private DnsKeys() {}

  /** Without dots at its ends. */
  private static ConfigKey<String> domain(String path, String fallback) {
    return SECTION.text(path, fallback).check((_, name) -> name.replaceAll("^\\.+|\\.+\\z", ""));
  }
}
