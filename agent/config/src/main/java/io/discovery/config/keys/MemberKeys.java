package io.discovery.config.keys;

import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.ConfigValues;
import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.secret.Secret;
import io.discovery.gossip.keys.Key;
import io.discovery.gossip.swim.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Membership and gossip: joining, leaving, timing and encryption. */
public final class MemberKeys {
  static final ConfigSection SECTION =
      new ConfigSection()
          .describe("gossip_lan", "How fast members spread gossip messages and detect failures.")
          .describe(
              "gossip_lan.probe_interval",
              "Time between two probes of other members. A shorter time finds failures sooner,"
                  + " and costs more packets. Default: 1s.")
          .describe(
              "gossip_lan.probe_timeout",
              "How long the agent waits for the answer to a probe before it asks other members to"
                  + " try. It must be shorter than probe_interval. Default: 500ms.")
          .describe(
              "gossip_lan.gossip_interval",
              "Time between two rounds in which the agent sends gossip messages to other members."
                  + " Default: 200ms.")
          .describe(
              "gossip_lan.gossip_nodes",
              "Number of members that receive gossip messages in each round. Default: 3.")
          .describe(
              "gossip_lan.suspicion_mult",
              "Scales how long the agent waits before it declares a silent member failed. A higher"
                  + " value tolerates longer pauses, and finds failures later. Default: 4.")
          .describe(
              "gossip_lan.retransmit_mult",
              "Scales how often each member repeats a gossip message. A higher value reaches"
                  + " all members more reliably, and costs more packets. Default: 4.");

  /** Upper bound of multipliers; a larger one would fill the network with gossip. */
  private static final int MAX_MULTIPLIER = 100;

  private static final String KEYGEN =
      "generate a key with `discovery keygen`, and use the same key on every agent";

  static final ConfigKey<String> GIVEN_BIND =
      SECTION
          .text("serf_lan", "")
          .check(AddressTemplate::expand)
          .doc("Address on which gossip listens. Default: bind_addr.");

  public static final ConfigKey<String> BIND =
      SECTION.derive(config ->
          config.get(GIVEN_BIND).isEmpty()
              ? config.get(NetworkKeys.BIND)
              : Addresses.checked("serf_lan", config.get(GIVEN_BIND)));

  public static final ConfigKey<List<String>> RETRY_JOIN =
      SECTION
          .texts("retry_join")
          .check(MemberKeys::hosts)
          .doc(
              "Members to join, as host or host:port with the gossip port; the agent retries"
                  + " until it has joined.");

  public static final ConfigKey<List<String>> START_JOIN =
      SECTION
          .texts("start_join")
          .check(MemberKeys::hosts)
          .doc("Like retry_join, but retry_max does not apply.");

  /** {@link #RETRY_JOIN} as {@code host:port} of the members' gossip. */
  public static final ConfigKey<List<String>> RETRY_MEMBERS =
      SECTION.derive(config -> members(config, RETRY_JOIN));

  /** The same for {@link #START_JOIN}. */
  public static final ConfigKey<List<String>> START_MEMBERS =
      SECTION.derive(config -> members(config, START_JOIN));

  /** The hosts of both lists as {@code host:port} of servers. */
  public static final ConfigKey<List<String>> SERVERS =
      SECTION.derive(
          config -> Addresses.servers(joinAddresses(config), config.get(NetworkKeys.SERVER_PORT)));

  public static final ConfigKey<Duration> RETRY_INTERVAL =
      SECTION
          .positive("retry_interval", Duration.ofSeconds(30))
          .doc(
              "Longest pause between two attempts of retry_join; the pause starts at 1s"
                  + " and doubles. Default: 30s.");

  public static final ConfigKey<Integer> RETRY_MAX =
      SECTION
          .integer("retry_max", 0, 0, Integer.MAX_VALUE)
          .doc(
              "Time limit for retry_join, as a multiple of retry_interval. The agent exits if it"
                  + " has not joined by then. Default: 0, no limit.");

  public static final ConfigKey<Boolean> REJOIN_AFTER_LEAVE =
      SECTION
          .bool("rejoin_after_leave", false)
          .doc(
              "Whether an agent that has left the datacenter rejoins its last known"
                  + " members at the next start. The addresses in retry_join are joined in any"
                  + " case. Default: false.");

  public static final ConfigKey<Duration> RECONNECT_TIMEOUT =
      SECTION
          .positive("reconnect_timeout", Duration.ofDays(3))
          .doc("Time after which a failed member is removed. Default: 72h.");

  /** A server that stops stays a member, because the quorum counts it. */
  public static final ConfigKey<Boolean> LEAVE_ON_TERMINATE =
      byRole(
          "leave_on_terminate",
          /* onServers= */ false,
          "Whether the agent leaves the datacenter on SIGTERM. Default: true on client agents,"
              + " false on servers.");

  public static final ConfigKey<Boolean> SKIP_LEAVE_ON_INTERRUPT =
      byRole(
          "skip_leave_on_interrupt",
          /* onServers= */ true,
          "Whether the agent stays a member on SIGINT. Default: false on client agents, true on"
              + " servers.");

  public static final ConfigKey<Timing> TIMING =
      SECTION.key("gossip_lan", Timing.LAN, MemberKeys::timing);

  /** In base64, the first key of a new agent. */
  public static final ConfigKey<Secret> ENCRYPT =
      SECTION
          .key("encrypt", Secret.of(""), (fields, name, _) -> readKey(fields, name))
          .check(MemberKeys::checkKey)
          .doc("Key that encrypts gossip; `discovery keygen` generates one.");

  public static final ConfigKey<Boolean> VERIFY_INCOMING =
      SECTION
          .bool("encrypt_verify_incoming", true)
          .doc("Whether unencrypted gossip is dropped. Default: true.");

  public static final ConfigKey<Boolean> VERIFY_OUTGOING =
      SECTION
          .bool("encrypt_verify_outgoing", true)
          .doc("Whether this agent encrypts its gossip. Default: true.");

  public static final ConfigKey<Boolean> KEYRING_IN_MEMORY =
      SECTION
          .bool("disable_keyring_file", false)
          .doc("Whether the gossip encryption keys are kept in memory only. Default: false.");

  public static final ConfigKey<AllowedNetworks> ALLOWED_NETWORKS =
      SECTION
          .key("serf_lan_allowed_cidrs", AllowedNetworks.ALL, AllowedNetworks::read)
          .doc(
              "Networks from which other members may join gossip; this does not restrict the"
                  + " server port. Default: all.");

  private MemberKeys() {}

  /** A key with opposite defaults on servers and on client agents. */
  private static ConfigKey<Boolean> byRole(String path, boolean onServers, String doc) {
    var given = SECTION.optional(path, (fields, name) -> fields.bool(name, false)).doc(doc);
    return SECTION.derive(
        config -> config.get(given).orElse(config.get(ServerKeys.SERVER) == onServers));
  }

  private static List<String> hosts(String key, List<String> addresses) throws ConfigException {
    for (String address : addresses) {
      var _ = Addresses.host(key, address.strip());
    }
    return addresses.stream().distinct().toList();
  }

  static List<String> joinAddresses(ConfigValues config) {
    return Stream.concat(config.get(RETRY_JOIN).stream(), config.get(START_JOIN).stream()).toList();
  }

  /** An address that names the server port stands for the gossip port of the same host. */
  private static List<String> members(ConfigValues config, ConfigKey<List<String>> key)
      throws ConfigException {
    String serverPort = ":" + config.get(NetworkKeys.SERVER_PORT);
    List<String> found = new ArrayList<>();
    for (String each : config.get(key)) {
      String address = each.strip();
      String host = Addresses.host(key.toString(), address);
      boolean gossip = address.startsWith(host + ":") && !address.equals(host + serverPort);
      found.add(gossip ? address : host + ":" + config.get(NetworkKeys.GOSSIP_PORT));
    }
    return List.copyOf(found);
  }

  private static Timing timing(Fields fields, String key, Timing before) {
    Fields gossip = fields.child(key);
    if (gossip == null) {
      return before;
    }
    long probeInterval = nanos(gossip, "probe_interval", before.probeIntervalNanos());
    long probeTimeout = nanos(gossip, "probe_timeout", before.probeTimeoutNanos());
    if (probeTimeout >= probeInterval) {
      gossip.refuse(
          "probe_timeout",
          "is too long",
          "write a time shorter than probe_interval, such as half of it, to leave time for indirect"
              + " probes");
      return before;
    }
    return new Timing(
        probeInterval,
        probeTimeout,
        before.indirectProbes(),
        multiplier(gossip, "suspicion_mult", before.suspicionMultiplier()),
        before.suspicionMaxMultiplier(),
        before.awarenessMax(),
        nanos(gossip, "gossip_interval", before.gossipIntervalNanos()),
        multiplier(gossip, "gossip_nodes", before.gossipNodes()),
        multiplier(gossip, "retransmit_mult", before.retransmitMultiplier()),
        before.gossipToTheDeadNanos(),
        before.pushPullNanos(),
        before.streamNanos());
  }

  private static long nanos(Fields gossip, String key, long before) {
    return ConfigSection.positive(gossip, key, Duration.ofNanos(before)).toNanos();
  }

  private static int multiplier(Fields gossip, String key, int before) {
    return Math.toIntExact(gossip.integer(key, before, 1, MAX_MULTIPLIER));
  }

  private static Secret readKey(Fields fields, String name) {
    Secret key = SecretFields.text(fields, name);
    flaw(key).ifPresent(reason -> fields.refuse(name, reason, KEYGEN));
    return key;
  }

  /** The key may also come from an option. */
  private static Secret checkKey(String name, Secret key) throws ConfigException {
    Optional<String> flaw = flaw(key);
    if (flaw.isPresent()) {
      throw new ConfigException(name + " " + flaw.get(), KEYGEN);
    }
    return key;
  }

  private static Optional<String> flaw(Secret key) {
    try {
      if (!key.isEmpty()) {
        Key _ = new Key(key.reveal());
      }
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of("cannot be used: " + e.getMessage());
    }
  }
}
