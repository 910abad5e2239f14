package io.discovery.config.keys;

import static io.discovery.catalog.AutopilotSettings.DEFAULT;

import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.sessions.Session;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigException.Kind;
import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.ConfigValues;
import io.discovery.raft.persistent.Configuration;
import java.time.Duration;

/** Whether the agent is a server, how its cluster forms, and the limits of the catalog. */
public final class ServerKeys {
  static final ConfigSection SECTION =
      new ConfigSection()
          .describe("autopilot", "Applies until the cluster stores its own settings.")
          .describe("performance", "Timeouts between servers.");

  public static final ConfigKey<Boolean> SERVER =
      SECTION
          .bool("server", false)
          .doc("Whether this agent is a server, which stores the catalog. Default: false.");

  public static final ConfigKey<Boolean> BOOTSTRAP =
      SECTION
          .bool("bootstrap", false)
          .doc("Whether this server may elect itself; the same as bootstrap_expect 1.");

  public static final ConfigKey<Integer> BOOTSTRAP_EXPECT =
      SECTION
          .integer("bootstrap_expect", 0, 0, Configuration.MAX_VOTERS)
          .doc("Number of servers that form a new cluster. Without it, a server only joins one.");

  /** Number of servers that form a new cluster; 0 for a server that only joins one. */
  public static final ConfigKey<Integer> EXPECT = SECTION.derive(ServerKeys::expected);

  /** The upper bound is Consul's. */
  public static final ConfigKey<Integer> RAFT_MULTIPLIER =
      SECTION.integer("performance.raft_multiplier", 1, 1, 10).doc("Default: 1.");

  /** 0: determined by the available memory. The bound is far more than a catalog should need. */
  public static final ConfigKey<Integer> STATE_MAX_MB =
      SECTION
          .integer("state_max_mb", 0, 1, 1 << 20)
          .doc("Largest size of the catalog, MiB. Default: by memory, up to 256.");

  public static final ConfigKey<String> SERVICE =
      SECTION
          .text("server_service", "consul")
          .doc("Name of the service that consists of the servers. Default: consul.");

  public static final ConfigKey<Duration> SESSION_TTL_MIN =
      SECTION
          .duration("session_ttl_min", Session.MIN_TTL)
          .refuseIf(
              ttl -> ttl.isZero() || ttl.compareTo(Session.MAX_TTL) > 0,
              "is 0, or longer than the longest TTL of a session",
              "write at most " + Session.MAX_TTL.toHours() + "h, or remove it")
          .doc("Shortest TTL of a session. Default: 10s.");

  private static final ConfigKey<Boolean> CLEANUP_DEAD_SERVERS =
      SECTION
          .bool("autopilot.cleanup_dead_servers", DEFAULT.cleanupDeadServers())
          .doc("Default: true.");
  private static final ConfigKey<Duration> LAST_CONTACT =
      SECTION
          .duration("autopilot.last_contact_threshold", DEFAULT.lastContactThreshold())
          .doc("Default: 200ms.");
  private static final ConfigKey<Integer> TRAILING_LOGS =
      SECTION
          .integer(
              "autopilot.max_trailing_logs", (int) DEFAULT.maxTrailingLogs(), 0, Integer.MAX_VALUE)
          .doc("Default: 250.");
  private static final ConfigKey<Integer> MIN_QUORUM =
      SECTION
          .integer("autopilot.min_quorum", DEFAULT.minQuorum(), 0, Configuration.MAX_VOTERS)
          .doc("Default: 0.");
  private static final ConfigKey<Duration> STABILIZATION =
      SECTION
          .duration("autopilot.server_stabilization_time", DEFAULT.serverStabilizationTime())
          .doc("Default: 10s.");

  public static final ConfigKey<AutopilotSettings> AUTOPILOT =
      SECTION.derive(
          config ->
              new AutopilotSettings(
                  config.get(CLEANUP_DEAD_SERVERS),
                  config.get(LAST_CONTACT),
                  config.get(TRAILING_LOGS),
                  config.get(MIN_QUORUM),
                  config.get(STABILIZATION)));

  private ServerKeys() {}

  /** Refuses a configuration with which no cluster can form. */
  private static int expected(ConfigValues config) throws ConfigException {
    boolean bootstrap = config.get(BOOTSTRAP);
    int expect = config.get(BOOTSTRAP_EXPECT);
    if (!config.get(SERVER) && (bootstrap || expect > 0)) {
      throw new ConfigException(
          Kind.CONDITIONAL,
          (bootstrap ? "bootstrap is true" : "bootstrap_expect is " + expect)
              + ", but this agent is not a server; write \"server\": true, or remove it");
    }
    boolean isolated =
        MemberKeys.joinAddresses(config).isEmpty() && config.get(NetworkKeys.GOSSIP_PORT) < 0;
    if (onlyJoins(config) && isolated) {
      throw new ConfigException(
          Kind.CONDITIONAL,
          "a server needs bootstrap_expect, the number of servers that form its cluster, unless it"
              + " can join one by retry_join or ports.serf_lan; write \"bootstrap_expect\": 1, or"
              + " use -bootstrap-expect=1");
    }
    if (expect > 1 && isolated) {
      throw new ConfigException(
          Kind.CONDITIONAL,
          "bootstrap_expect is %d, but no other server is named, and without ports.serf_lan none"
                  .formatted(expect)
              + " can be found; write their addresses in retry_join, or use -retry-join=ADDRESS");
    }
    if (bootstrap && expect > 1) {
      throw new ConfigException(
          Kind.CONDITIONAL,
          "bootstrap is true, so this server elects itself, but bootstrap_expect is %d;"
                  .formatted(expect)
              + " remove bootstrap");
    }
    return onlyJoins(config) ? 0 : Math.max(1, expect);
  }

  /** Whether this is a server that never forms a cluster. */
  public static boolean onlyJoins(ConfigValues config) {
    return config.get(SERVER) && !config.get(BOOTSTRAP) && config.get(BOOTSTRAP_EXPECT) == 0;
  }
}
