package io.discovery.config.keys;

import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.document.Fields;
import io.discovery.localstate.CheckOutput;
import io.discovery.localstate.Settings;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The identity of the node, its process, and its services and checks. */
public final class NodeKeys {
  static final ConfigSection SECTION = new ConfigSection();

  private static final Set<String> LEVELS =
      Set.of("trace", "debug", "info", "warn", "err", "error");

  public static final ConfigKey<String> GIVEN_NAME =
      SECTION.text("node_name", "").doc("Name of this node. Default: the host name.");

  public static final ConfigKey<String> NAME =
      SECTION.derive(config ->
          config.get(GIVEN_NAME).isEmpty() ? Addresses.hostName() : config.get(GIVEN_NAME));

  public static final ConfigKey<String> DATACENTER =
      SECTION
          .text("datacenter", "dc1")
          .check(NodeKeys::datacenter)
          .doc(
              "Name of this agent's datacenter, which may be used in DNS names. Default:"
                  + " dc1.");

  public static final ConfigKey<String> LOG_LEVEL =
      SECTION
          .text("log_level", "info")
          .check(NodeKeys::logLevel)
          .reloaded(
              "Least severe level that is logged: trace, debug, info, warn or error. Default:"
                  + " info.");

  public static final ConfigKey<Boolean> LOG_JSON =
      SECTION
          .bool("log_json", false)
          .doc("Whether each line of the log is a JSON object. Default: false.");

  public static final ConfigKey<String> ID =
      SECTION
          .text("node_id", "")
          .check(NodeKeys::id)
          .doc("UUID of this node. Default: generated at the first start and kept in data_dir.");

  public static final ConfigKey<Map<String, String>> META =
      SECTION.map("node_meta", Fields::textMap).doc("Arbitrary key/value pairs of this node.");

  /** Empty only in development mode, which then uses a temporary directory. */
  public static final ConfigKey<String> DATA_DIR =
      SECTION.text("data_dir", "").doc("Directory for data that must survive a restart; required.");

  public static final ConfigKey<Boolean> CONFIG_FALLBACK =
      SECTION
          .bool("config_fallback", true)
          .doc(
              "Whether the agent returns to its last good configuration if a change breaks"
                  + " something that worked. Default: true.");

  public static final ConfigKey<String> PID_FILE =
      SECTION
          .text("pid_file", "")
          .doc("File that contains the agent's process id while it runs. Default: none.");

  public static final ConfigKey<String> PUPPET_STATE_DIR =
      SECTION
          .text("puppet_state_dir", "/run/discovery/puppet")
          .refuseIf(
              path -> !path.startsWith("/"),
              "is not an absolute path",
              "write a path such as /run/discovery/puppet")
          .doc(
              "Directory in which the agent finds the summary and the lock of Puppet's runs."
                  + " Default: /run/discovery/puppet.");

  public static final ConfigKey<Integer> OUTPUT_MAX_SIZE =
      SECTION
          .integer("check_output_max_size", CheckOutput.MAX_BYTES, 0, Integer.MAX_VALUE)
          .doc(
              "How many bytes of a check's output are stored in the catalog. Default and"
                  + " maximum: 4096.");
  public static final ConfigKey<Boolean> DISCARD_OUTPUT =
      SECTION
          .bool("discard_check_output", false)
          .doc(
              "Whether the outputs of checks stay on this agent, so that only a change of"
                  + " status is written to the catalog. Default: false.");
  public static final ConfigKey<Duration> SETTLE_NEW =
      SECTION
          .duration("settle_new", Duration.ZERO)
          .doc(
              "If a new service in a file has no check yet, the agent waits this long before it"
                  + " registers the service. Default: 0.");

  public static final ConfigKey<Duration> SETTLE_REMOVED =
      SECTION
          .duration("settle_removed", Duration.ZERO)
          .doc(
              "How long a removed definition stays registered, in case it moves to another"
                  + " file. Default: 0.");

  public static final ConfigKey<Duration> SETTLE_RUN =
      SECTION
          .duration("settle_run", Settings.SETTLE_RUN)
          .refuseIf(
              time -> time.compareTo(Settings.MAX_SETTLE_RUN) > 0,
              "is too long",
              "write at most "
                  + Settings.MAX_SETTLE_RUN.toMinutes()
                  + "m, the longest time that the agent waits for a Puppet run")
          .doc(
              "A new service with `announce` set to `after_run` stays out of DNS until the Puppet"
                  + " run ends. If no run is in progress, it waits this long instead. Default:"
                  + " 10s.");

  public static final ConfigKey<Boolean> SCRIPT_CHECKS_OVER_HTTP =
      SECTION
          .bool("enable_script_checks", false)
          .doc("Whether checks that run commands may be registered over HTTP. Default: false.");

  static {
    SECTION
        .key("enable_local_script_checks", true, NodeKeys::localScripts)
        .doc(
            "Always on: the agent runs the commands in a definition file if only root or the"
                + " agent's user can write the file. `false` is ignored with a warning.");
  }

  private NodeKeys() {}

  private static boolean localScripts(Fields fields, String key, boolean before) {
    if (!fields.bool(key, true)) {
      fields.notice(
          key,
          "has no effect: the agent ignores this value",
          "commands in a definition file always run, unless someone other than root or the agent's"
              + " user can write the file; remove the checks that must not run");
    }
    return before;
  }

  private static String datacenter(String key, String name) throws ConfigException {
    if (!name.matches("[A-Za-z0-9_-]+")) {
      throw ConfigException.of(
          key, name, "is not valid in a DNS name", "write letters, digits, - and _ only");
    }
    return name;
  }

  private static String logLevel(String key, String level) throws ConfigException {
    if (!LEVELS.contains(level.toLowerCase(Locale.ROOT))) {
      throw ConfigException.of(
          key, level, "is not a log level", "write trace, debug, info, warn or error");
    }
    return level.toLowerCase(Locale.ROOT);
  }

  private static String id(String key, String id) throws ConfigException {
    if (!id.isEmpty() && !id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
      throw ConfigException.of(
          key, id, "is not a UUID", "write 36 characters in the format that uuidgen prints");
    }
    return id.toLowerCase(Locale.ROOT);
  }
}
