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
          .describe(
              "autopilot",
              "How the leader promotes and removes servers. Settings from `discovery operator"
                  + " autopilot set-config` replace these.")
          .describe("performance", "Timeouts between the servers of a cluster.");

  public static final ConfigKey<Boolean> SERVER =
      SECTION
          .bool("server", false)
          .doc("Whether this agent is a server, which stores the catalog. Default: false.");

  public static final ConfigKey<Boolean> BOOTSTRAP =
      SECTION
          .bool("bootstrap", false)
          .doc(
              "Whether this server may elect itself; the same as bootstrap_expect 1."
                  + " Default: false.");

  public static final ConfigKey<Integer> BOOTSTRAP_EXPECT =
      SECTION
          .integer("bootstrap_expect", 0, 0, Configuration.MAX_VOTERS)
          .doc(
              "Number of servers that form a new cluster. Without it, a server only joins an"
                  + " existing cluster.");

  /** Number of servers that form a new cluster; 0 for a server that only joins one. */
  public static final ConfigKey<Integer> EXPECT = SECTION.derive(ServerKeys::expected);

  /** The upper bound is Consul's. */
  public static final ConfigKey<Integer> RAFT_MULTIPLIER =
      SECTION
          .integer("performance.raft_multiplier", 1, 1, 10)
          .doc(
              "Factor from 1 to 10 for Raft's heartbeat interval and election timeout; it must be"
                  + " the same on all servers. A higher factor tolerates slower servers, and"
                  + " replaces a dead leader later. Default: 1.");

  /** 0: determined by the available memory. The bound is far more than a catalog should need. */
  public static final ConfigKey<Integer> STATE_MAX_MB =
      SECTION
          .integer("state_max_mb", 0, 1, 1 << 20)
          .doc(
              "Largest size of the replicated state in MiB; beyond it, writes that enlarge the"
                  + " state are refused. Default: a third of the heap, at most 256.");

  public static final ConfigKey<String> SERVICE =
      SECTION
          .text("server_service", "consul")
          .doc("Name of the service under which the servers are registered. Default: consul.");

  public static final ConfigKey<Duration> SESSION_TTL_MIN =
      SECTION
          .duration("session_ttl_min", Session.MIN_TTL)
          .refuseIf(
              ttl -> ttl.isZero() || ttl.compareTo(Session.MAX_TTL) > 0,
              "is out of range",
              "write a duration above 0 and up to "
                  + Session.MAX_TTL.toHours()
                  + "h, which is the maximum TTL of a session")
          .doc("Shortest TTL of a session. Default: 10s.");

  private static final ConfigKey<Boolean> CLEANUP_DEAD_SERVERS =
      SECTION
          .bool("autopilot.cleanup_dead_servers", DEFAULT.cleanupDeadServers())
          .doc(
              "Whether the leader removes a dead server once another one has replaced it."
                  + " Default: true.");
  private static final ConfigKey<Duration> LAST_CONTACT =
      SECTION
          .duration("autopilot.last_contact_threshold", DEFAULT.lastContactThreshold())
          .doc(
              "A server is unhealthy if the leader has not heard from it for longer than this,"
                  + " and for longer than two heartbeats. Default: 200ms.");
  private static final ConfigKey<Integer> TRAILING_LOGS =
      SECTION
          .integer(
              "autopilot.max_trailing_logs", (int) DEFAULT.maxTrailingLogs(), 0, Integer.MAX_VALUE)
          .doc(
              "A server is unhealthy if its Raft log is more than this many entries behind."
                  + " Default: 250.");
  private static final ConfigKey<Integer> MIN_QUORUM =
      SECTION
          .integer("autopilot.min_quorum", DEFAULT.minQuorum(), 0, Configuration.MAX_VOTERS)
          .doc(
              "The leader does not remove a dead server if fewer voters than this would remain."
                  + " Default: 0, no limit.");
  private static final ConfigKey<Duration> STABILIZATION =
      SECTION
          .duration("autopilot.server_stabilization_time", DEFAULT.serverStabilizationTime())
          .doc(
              "How long a new server must be healthy before it may vote. This wait is skipped while"
                  + " the cluster has fewer voters than bootstrap_expect. Default: 10s.");

  public static final ConfigKey<AutopilotSettings> AUTOPILOT =
      SECTION.derive(config ->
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
              + ", but this agent is not a server",
          "write \"server\": true, or remove the bootstrap" + " setting");
    }
    boolean isolated =
        MemberKeys.joinAddresses(config).isEmpty() && config.get(NetworkKeys.GOSSIP_PORT) < 0;
    if (onlyJoins(config) && isolated) {
      throw new ConfigException(
          Kind.CONDITIONAL,
          "this server cannot find a cluster, because retry_join is empty and gossip"
              + " (ports.serf_lan) is off",
          "to join a cluster, set retry_join; to run alone, a"
              + " server needs bootstrap_expect: write \"bootstrap_expect\": 1, or use"
              + " -bootstrap-expect=1");
    }
    if (expect > 1 && isolated) {
      throw new ConfigException(
          Kind.CONDITIONAL,
          "bootstrap_expect is %d, but no other server is configured, and none can be found"
                  .formatted(expect)
              + " because gossip (ports.serf_lan) is off",
          "write the servers' addresses in" + " retry_join, or use -retry-join=ADDRESS");
    }
    if (bootstrap && expect > 1) {
      throw new ConfigException(
          Kind.CONDITIONAL,
          "\"bootstrap\" is true, so this server elects itself, but bootstrap_expect is %d"
              .formatted(expect),
          "remove \"bootstrap\"");
    }
    return onlyJoins(config) ? 0 : Math.max(1, expect);
  }

  /** Whether this is a server that never forms a cluster. */
  public static boolean onlyJoins(ConfigValues config) {
    return config.get(SERVER) && !config.get(BOOTSTRAP) && config.get(BOOTSTRAP_EXPECT) == 0;
  }
}
