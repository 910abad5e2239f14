package io.discovery.config;

import io.discovery.document.Keys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The table of configuration keys. A new key needs a row here, and code that reads it. */
public final class ConfigKeys {
  private ConfigKeys() {}

  /** How the agent treats a key. */
  public enum Use {
    /** The key is read and has an effect. */
    ACTED_ON,
    /** Consul has the key; it is accepted with a notice and has no effect ({@code IgnoredKeys}). */
    NOT_ACTED_ON,
    /** The key enables protection that this version does not provide; refused unless empty. */
    PROTECTION
  }

  /**
   * One key of the top level.
   *
   * @param live whether a running agent adopts a change, at once or at a reload; otherwise it takes
   *     effect after a restart
   * @param doc what the key does, one line; the remedy if it is refused; empty if it is ignored
   */
  public record Key(String name, Use use, boolean live, String doc) {}

  private static final List<Key> ALL = new ArrayList<>();
  private static final Map<String, Key> BY_NAME = new HashMap<>();

  static {
    act(
        "access",
        "Who may do what: mode, trusted_addresses, trusted_users, allowed_hosts, allowed_origins,"
            + " max_stale: docs/security.md.");
    act("acl", "Tokens, as in Consul: enabled, default_policy, down_policy, tokens: docs/acl.md.");
    act("acl_agent_master_token", "Older form of acl.tokens.agent_recovery.");
    act("acl_agent_token", "Older form of acl.tokens.agent.");
    act("acl_datacenter", "Older form of acl.enabled.");
    act("acl_default_policy", "Older form of acl.default_policy.");
    act("acl_down_policy", "Older form of acl.down_policy.");
    act("acl_enable_key_list_policy", "Older form of acl.enable_key_list_policy.");
    act("acl_master_token", "Older form of acl.tokens.initial_management.");
    act("acl_token", "Older form of acl.tokens.default.");
    act("acl_ttl", "Older form of acl.token_ttl.");
    act(
        "addresses",
        "Listen addresses of http, https and dns (client_addr), and of ui (bind_addr).");
    act(
        "advertise_addr",
        "Address of this node for other agents. Default: bind_addr, or the host's private one.");
    act(
        "advertise_addr_wan",
        "Address of this node for other datacenters. Default: advertise_addr.");
    act("alt_domain", "Second DNS domain that the agent serves. Default: consul.");
    act(
        "audit",
        "Audit log: enabled (true), path (audit.log in data_dir), rotate_bytes (16 MiB),"
            + " rotate_max_files (3).");
    act(
        "autopilot",
        "Settings of autopilot until the cluster stores its own: cleanup_dead_servers,"
            + " last_contact_threshold, max_trailing_logs, min_quorum, server_stabilization_time.");
    act("bind_addr", "Address for traffic between agents. Default: 0.0.0.0, all addresses.");
    act("bootstrap", "Whether this server may elect itself; the same as bootstrap_expect 1.");
    act("bootstrap_expect", "Number of servers that form a new cluster; required on servers.");
    act("ca_file", "Certificates of the trusted authorities, in PEM.");
    act("ca_path", "Directory with such files; used if ca_file is not set.");
    act("cert_file", "This agent's certificate, in PEM.");
    act("client_addr", "Addresses for HTTP and DNS, separated by spaces. Default: 127.0.0.1.");
    live(
        "consul_mirror",
        "A Consul cluster whose services the servers answer, too: docs/consul.md.");
    act("crl_file", "Lists of revoked certificates, in PEM.");
    act(
        "crl_url",
        "HTTPS address that servers ask for such lists every 15 seconds, or a list to try in"
            + " order.");
    act("data_dir", "Directory for data that must survive a restart; required.");
    act("datacenter", "Name of the datacenter, part of every DNS name. Default: dc1.");
    live("datacenters", "Other datacenters, read by servers: docs/datacenters.md.");
    act(
        "dns_config",
        "node_ttl (5s), service_ttl by name or * (1s), soa.min_ttl (1s, for unknown names); "
            + "only_passing omits instances that warn; max_stale (ten years): docs/cluster.md.");
    act("domain", "DNS domain that the agent serves. Default: discovery.");
    act("disable_keyring_file", "Whether the keys of gossip are kept in memory only.");
    act("enable_local_script_checks", "No effect: commands in definition files always run.");
    act("enable_script_checks", "Whether checks that run commands may be registered over HTTP.");
    act("encrypt", "Key that encrypts gossip; `discovery keygen` generates one.");
    act("encrypt_verify_incoming", "Whether unencrypted gossip is dropped. Default: true.");
    act("encrypt_verify_outgoing", "Whether this agent encrypts its gossip. Default: true.");
    live("git_sync", "Git branches that servers write to the key/value store: docs/git.md.");
    act(
        "gossip_lan",
        "Timing of gossip and failure detection: probe_interval, probe_timeout, gossip_interval,"
            + " gossip_nodes, suspicion_mult, retransmit_mult.");
    act("key_file", "The key of cert_file, in PEM, without a passphrase.");
    act(
        "leave_on_terminate",
        "Whether the agent leaves the datacenter on SIGTERM. Default: true, on servers false.");
    act(
        "limits",
        "Limits for one client address: http_max_conns_per_client (4096),"
            + " rpc_max_conns_per_client (100); rpc_handshake_timeout (10s).");
    act("log_json", "Whether each line of the log is a JSON object.");
    live("log_level", "trace, debug, info, warn or error. Default: info.");
    act("node_id", "UUID of this node. Default: generated with the data directory.");
    act("node_meta", "Arbitrary key/value pairs of this node.");
    act("node_name", "Name of this node. Default: the host's name.");
    live("notify", "Who is told when a service fails, read by servers: docs/notifications.md.");
    act("performance", "raft_multiplier: factor for the timeouts between servers. Default: 1.");
    act("pid_file", "File that contains the agent's process id while it runs. Default: none.");
    live("policies", "Permissions by certificate, read by servers: docs/policies.md.");
    live("queries", "Prepared queries, read by servers: docs/queries.md.");
    act(
        "ports",
        "Ports: dns, http, https, server, serf_lan, serf_wan, ui. -1 turns a port off; https and ui"
            + " are off by default.");
    act("puppet_state_dir", "Directory of Puppet's state. Default: /run/discovery/puppet.");
    act("reconnect_timeout", "Time after which a failed member is removed. Default: 72h.");
    act(
        "rejoin_after_leave",
        "Whether an agent that has left the datacenter joins it again when it starts.");
    act(
        "recursors",
        "Name servers for all other names, IP or IP:port, queried in this order. Default: none.");
    act("retry_interval", "Time between two attempts of retry_join. Default: 30s.");
    act("retry_join", "Members to join, host or host:port of their gossip; retried until joined.");
    act("retry_join_wan", "Servers of other datacenters to connect to: docs/datacenters.md.");
    act("retry_max", "Failed attempts of retry_join before the agent stops. Default: 0, no limit.");
    act("serf_lan", "Address on which gossip listens. Default: bind_addr.");
    act("server", "Whether this agent is a server, which stores the catalog. Default: false.");
    act("server_certnames", "Further names that verify_server_hostname accepts for servers.");
    act("server_service", "Name of the service that consists of the servers. Default: consul.");
    act("session_ttl_min", "Shortest TTL of a session. Default: 10s.");
    act("settle_new", "How long a new service without a check waits for one. Default: 0.");
    act(
        "settle_removed",
        "How long a removed definition may take to move to another file. Default: 0.");
    act("settle_run", "How long a new after_run service waits without a Puppet run. Default: 10s.");
    act(
        "skip_leave_on_interrupt",
        "Whether the agent stays a member on SIGINT. Default: false, on servers true.");
    act(
        "snapshots",
        "Backups that each server makes by itself: every (24h; 0: none), keep (7), directory"
            + " (data_dir-snapshots): docs/backups.md.");
    act("start_join", "Like retry_join, but attempts do not count for retry_max.");
    act("start_join_wan", "The same as retry_join_wan.");
    act("state_max_mb", "Largest size of the catalog, MiB. Default: by memory, up to 256.");
    act("tagged_addresses", "Further addresses of this node, by role.");
    act("tls", "TLS settings by port: defaults, internal_rpc, https.");
    act("tls_cipher_suites", "Cipher suites of TLS 1.2, separated by commas.");
    act("tls_min_version", "TLSv1_2 or TLSv1_3. Default: TLSv1_2.");
    act("ui", "Whether the HTTP API serves the web page at /ui/. Default: true.");
    act(
        "ui_config",
        "enabled is the same as ui. show_values (default: false) shows the values of keys on"
            + " ports.ui: docs/web.md.");
    act("ui_dir", "Turns the built-in web page on, like ui; the directory is not read.");
    act("verify_incoming", "Whether clients of every TLS port must present a certificate.");
    act("verify_incoming_https", "The same for HTTPS only.");
    act("verify_incoming_rpc", "The same for the server port only.");
    act("verify_outgoing", "Whether connections to other servers must use TLS.");
    act("verify_server_hostname", "Whether a server's certificate must name server.DC.DOMAIN.");
    live("watches", "Handlers that run when something changes: docs/watches.md.");
    act("zone_transfer", "Secondary name servers that may copy the zone: docs/zone-transfer.md.");
    for (IgnoredKeys.Row row : IgnoredKeys.ALL) {
      for (String path : row.paths()) {
        if (path.indexOf('.') < 0) {
          add(new Key(path, Use.NOT_ACTED_ON, /* live= */ false, ""));
        }
      }
    }
    refuse(
        "auto_encrypt",
        "servers issue no certificates, so write cert_file and key_file, or use Puppet's:"
            + " docs/tls.md");
    refuse("enable_acl_replication", "create tokens and policies in each datacenter");
    refuse(
        "enable_agent_tls_for_checks",
        "checks present no certificate, so run curl --cert in a check with args");
  }

  private static void act(String name, String doc) {
    add(new Key(name, Use.ACTED_ON, /* live= */ false, doc));
  }

  private static void live(String name, String doc) {
    add(new Key(name, Use.ACTED_ON, /* live= */ true, doc));
  }

  private static void refuse(String name, String remedy) {
    add(new Key(name, Use.PROTECTION, /* live= */ false, remedy));
  }

  private static void add(Key key) {
    ALL.add(key);
    BY_NAME.put(Keys.fold(key.name()), key);
  }

  /** All rows. */
  public static List<Key> all() {
    return List.copyOf(ALL);
  }

  /** Names of all rows. */
  public static List<String> names() {
    List<String> names = new ArrayList<>(ALL.size());
    ALL.forEach(key -> names.add(key.name()));
    return names;
  }

  /** Whether a running agent adopts a change of the key, at once or at a reload. */
  public static boolean isLive(String name) {
    Key key = find(name);
    return key != null && key.live();
  }

  /** What a key does, one line; empty if it has no effect. */
  public static String doc(String name) {
    Key key = find(name);
    return key == null || key.use() != Use.ACTED_ON ? "" : key.doc();
  }

  /**
   * Whether a file with this key is configuration, so that an error in it stops a start. Files of
   * any other program may have the key {@code version}.
   */
  static boolean marksConfiguration(String name) {
    Key key = find(name);
    return key != null && !key.name().equals("version");
  }

  /** The row of a key, in any spelling, or null. */
  public static @Nullable Key find(String name) {
    return BY_NAME.get(Keys.fold(name));
  }
}
