package io.discovery.cli;

import io.discovery.agent.AgentSchema;
import io.discovery.document.Position;
import io.discovery.document.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Options of Consul's agent that only set a configuration key, so that units and containers written
 * for Consul can start this agent. Each option means the same as its key in a file.
 */
final class ConsulOptions {
  /** Type of an option's value. */
  private enum ValueType {
    TEXT(String.class),
    NUMBER(Long.class),
    BOOLEAN(Boolean.class),
    LIST(String.class),
    PAIRS(String.class);

    final Class<?> type;

    ValueType(Class<?> type) {
      this.type = type;
    }
  }

  private record Key(String name, ValueType type) {}

  private static final Map<String, Key> KEYS = new LinkedHashMap<>();

  static {
    add(
        ValueType.TEXT,
        "advertise-wan advertise_addr_wan, alt-domain alt_domain,"
            + " default-query-time default_query_time, log-file log_file,"
            + " log-rotate-duration log_rotate_duration, max-query-time max_query_time,"
            + " node-id node_id, pid-file pid_file, retry-interval retry_interval,"
            + " retry-interval-wan retry_interval_wan, segment segment, serf-lan-bind serf_lan,"
            + " serf-wan-bind serf_wan, ui-content-path ui_content_path, ui-dir ui_dir");
    add(
        ValueType.NUMBER,
        "check_output_max_size check_output_max_size, log-rotate-bytes log_rotate_bytes,"
            + " log-rotate-max-files log_rotate_max_files, protocol protocol,"
            + " raft-protocol raft_protocol, retry-max retry_max, retry-max-wan retry_max_wan,"
            + " grpc-port ports.grpc, serf-wan-port ports.serf_wan");
    add(
        ValueType.BOOLEAN,
        "disable-host-node-id disable_host_node_id, disable-keyring-file disable_keyring_file,"
            + " enable-local-script-checks enable_local_script_checks,"
            + " enable-script-checks enable_script_checks, log-json log_json,"
            + " non-voting-server non_voting_server, syslog enable_syslog, ui ui");
    add(
        ValueType.LIST,
        "join-wan start_join_wan, primary-gateway primary_gateways, recursor recursors,"
            + " retry-join-wan retry_join_wan, serf-lan-allowed-cidrs serf_lan_allowed_cidrs,"
            + " serf-wan-allowed-cidrs serf_wan_allowed_cidrs,"
            + " allow-write-http-from http_config.allow_write_http_from");
    add(ValueType.PAIRS, "node-meta node_meta");
  }

  private ConsulOptions() {}

  /** Adds pairs of an option without its dash and a configuration key, separated by commas. */
  private static void add(ValueType type, String pairs) {
    for (String pair : pairs.split(", ", -1)) {
      int blank = pair.indexOf(' ');
      KEYS.put("-" + pair.substring(0, blank), new Key(pair.substring(blank + 1), type));
    }
  }

  /** Adds the options to the command {@code agent}. */
  static void addTo(CommandSpec agent) {
    KEYS.forEach((name, key) -> {
      String doc = AgentSchema.ALL.doc(key.name);
      agent.addOption(
          OptionSpec.builder(name)
              .type(key.type.type)
              .paramLabel("<" + key.type.name().toLowerCase(Locale.ROOT) + ">")
              .description(doc)
              // It has no effect, which the agent logs, or sets one member of a key.
              .hidden(doc.isEmpty())
              .build());
    });
  }

  /** Returns the given options as the members of a configuration file. */
  static SequencedMap<String, Value.Member> members(ParseResult given) {
    SequencedMap<String, Value.Member> members = new LinkedHashMap<>();
    for (OptionSpec option : given.matchedOptionsSet()) {
      Key key = KEYS.get(option.longestName());
      if (key != null) {
        List<String> values = option.typedValues().stream().map(String::valueOf).toList();
        put(members, key.name, value(key.type, values));
      }
    }
    return members;
  }

  private static void put(SequencedMap<String, Value.Member> members, String path, Value value) {
    String[] names = path.split("\\.", 2);
    if (names.length == 1) {
      members.put(path, member(value));
      return;
    }
    SequencedMap<String, Value.Member> inner = new LinkedHashMap<>();
    Value.Member before = members.get(names[0]);
    if (before != null && before.value() instanceof Value.Obj object) {
      inner.putAll(object.members());
    }
    put(inner, names[1], value);
    members.put(names[0], member(new Value.Obj(Position.START, inner)));
  }

  private static Value.Member member(Value value) {
    return new Value.Member(Position.START, value);
  }

  private static Value value(ValueType type, List<String> values) {
    String last = values.getLast();
    return switch (type) {
      case TEXT -> new Value.Text(Position.START, last);
      case NUMBER -> new Value.Num(Position.START, last);
      case BOOLEAN -> new Value.Bool(Position.START, Boolean.parseBoolean(last));
      case LIST ->
          new Value.Arr(
              Position.START,
              values.stream().<Value>map(each -> new Value.Text(Position.START, each)).toList());
      case PAIRS -> {
        SequencedMap<String, Value.Member> pairs = new LinkedHashMap<>();
        for (String pair : values) {
          int colon = pair.indexOf(':');
          pairs.put(
              colon < 0 ? pair : pair.substring(0, colon),
              member(new Value.Text(Position.START, colon < 0 ? "" : pair.substring(colon + 1))));
        }
        yield new Value.Obj(Position.START, pairs);
      }
    };
  }
}
