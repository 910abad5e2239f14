package io.discovery.config;

import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.Session;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.transfer.TransferSettings;
import io.discovery.document.Fields;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.localstate.Settings;
import io.discovery.raft.Configuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The configuration while its sources are read, one after the other. */
final class ConfigDraft {
  private static final int HIGHEST_PORT = 65_535;

  /** Upper bound of state_max_mb, far more memory than a catalog should need, MiB. */
  private static final int MAX_STATE_MB = 1 << 20;

  /** As in Consul. */
  private static final int SLOWEST_MULTIPLIER = 10;

  String nodeName = "";
  String nodeId = "";
  final Map<String, String> nodeMeta = new TreeMap<>();
  final Map<String, String> taggedAddresses = new TreeMap<>();
  String datacenter = "dc1";
  String dataDirectory = "";
  String bindAddress = "0.0.0.0";
  String advertiseAddress = "";
  String clientAddress = "127.0.0.1";
  String httpAddress = "";
  String httpsAddress = "";
  String dnsAddress = "";
  AgentConfig.Ports ports = AgentConfig.Ports.DEFAULT;
  String domain = "discovery.";
  String altDomain = "consul.";
  Duration nodeTtl = Duration.ofSeconds(DnsSettings.NODE_TTL_SECONDS);
  final Map<String, Duration> serviceTtls = new TreeMap<>();
  Duration negativeTtl = Duration.ofSeconds(DnsSettings.NEGATIVE_TTL_SECONDS);
  boolean onlyPassing;

  /** As in Consul. */
  Duration maxStale = Duration.ofDays(3_650);

  final List<String> recursors = new ArrayList<>();
  @Nullable TransferSettings transfers;

  boolean server;
  boolean bootstrap;
  int bootstrapExpect;
  final GossipDraft gossip = new GossipDraft();
  final WanDraft wan = new WanDraft();
  final LimitsDraft limits = new LimitsDraft();
  final UiDraft ui = new UiDraft();
  int raftMultiplier = 1;
  String serverService = "consul";
  Duration settleNew = Duration.ZERO;
  Duration settleRemoved = Duration.ZERO;
  Duration settleRun = Settings.SETTLE_RUN;
  final SnapshotsDraft snapshots = new SnapshotsDraft();
  AutopilotSettings autopilot = AutopilotSettings.DEFAULT;
  int stateMaxMb;
  Duration sessionTtlMin = Session.MIN_TTL;
  String puppetStateDirectory = "/run/discovery/puppet";
  boolean scriptChecksOverHttp;
  final ConfigFileValues values = new ConfigFileValues();
  String pidFile = "";
  String logLevel = "info";
  boolean logJson;
  final TlsDraft tls = new TlsDraft();
  final AccessDraft access = new AccessDraft();

  /** Adopts the values of one configuration object. */
  void read(Value.Obj object, Problems problems) {
    Fields fields = Fields.of(object, problems);
    fields.known(ConfigKeys.names());
    fields.known(List.of("service", "services", "check", "checks"));
    identity(fields);
    network(fields);
    dns(fields.child("dns_config"));
    cluster(fields);
    snapshots.read(fields.child("snapshots"));
    gossip.read(fields);
    wan.read(fields, taggedAddresses);
    tls.read(fields);
    access.read(fields);
    limits.read(fields);
    ui.read(fields);
    IgnoredKeys.accept(fields);
    fields.finish();
    object.members().forEach((name, member) -> validate(name, member.value(), fields));
  }

  private void identity(Fields fields) {
    nodeName = fields.text("node_name", nodeName);
    nodeId = fields.text("node_id", nodeId);
    nodeMeta.putAll(fields.textMap("node_meta"));
    taggedAddresses.putAll(fields.textMap("tagged_addresses"));
    datacenter = fields.text("datacenter", datacenter);
    dataDirectory = fields.text("data_dir", dataDirectory);
    pidFile = fields.text("pid_file", pidFile);
    logLevel = fields.text("log_level", logLevel);
    logJson = fields.bool("log_json", logJson);
    settleNew = fields.duration("settle_new", settleNew);
    settleRemoved = fields.duration("settle_removed", settleRemoved);
    puppet(fields);
    scriptChecksOverHttp = fields.bool("enable_script_checks", scriptChecksOverHttp);
    fields.bool("enable_local_script_checks", true);
  }

  private void puppet(Fields fields) {
    settleRun = fields.duration("settle_run", settleRun);
    if (settleRun.compareTo(Settings.MAX_SETTLE_RUN) > 0) {
      fields.refuse(
          "settle_run",
          "is longer than the agent waits for a Puppet run in progress",
          "write at most " + Settings.MAX_SETTLE_RUN.toMinutes() + "m");
    }
    puppetStateDirectory = fields.text("puppet_state_dir", puppetStateDirectory);
    if (!puppetStateDirectory.startsWith("/")) {
      fields.refuse(
          "puppet_state_dir", "is not an absolute path", "write one such as /run/discovery/puppet");
    }
  }

  private void network(Fields fields) {
    bindAddress = fields.text("bind_addr", bindAddress);
    advertiseAddress = fields.text("advertise_addr", advertiseAddress);
    clientAddress = fields.text("client_addr", clientAddress);
    domain = fields.text("domain", domain);
    altDomain = fields.text("alt_domain", altDomain);
    recursors.addAll(fields.textList("recursors"));
    Fields zoneTransfer = fields.child("zone_transfer");
    if (zoneTransfer != null) {
      transfers = ZoneTransferSection.read(zoneTransfer);
    }
    Fields addresses = fields.child("addresses");
    if (addresses != null) {
      httpAddress = addresses.text("http", httpAddress);
      dnsAddress = addresses.text("dns", dnsAddress);
      httpsAddress = addresses.text("https", httpsAddress);
      ui.readAddress(addresses);
      IgnoredKeys.accept(addresses);
    }
    Fields given = fields.child("ports");
    if (given != null) {
      ports =
          new AgentConfig.Ports(
              port(given, "http", ports.http()),
              port(given, "https", ports.https()),
              port(given, "dns", ports.dns()),
              port(given, "server", ports.server()),
              port(given, "serf_lan", ports.serfLan()),
              port(given, "serf_wan", ports.serfWan()));
      ui.readPort(given);
      IgnoredKeys.accept(given);
    }
  }

  private static int port(Fields fields, String key, int fallback) {
    return Math.toIntExact(fields.integer(key, fallback, -1, HIGHEST_PORT));
  }

  private void dns(@Nullable Fields dns) {
    if (dns == null) {
      return;
    }
    nodeTtl = dns.duration("node_ttl", nodeTtl);
    onlyPassing = dns.bool("only_passing", onlyPassing);
    maxStale = dns.duration("max_stale", maxStale);
    serviceTtls.putAll(dns.durations("service_ttl"));
    Fields soa = dns.child("soa");
    if (soa != null) {
      negativeTtl = soa.duration("min_ttl", negativeTtl);
      IgnoredKeys.accept(soa);
    }
    IgnoredKeys.accept(dns);
  }

  private void cluster(Fields fields) {
    server = fields.bool("server", server);
    bootstrap = fields.bool("bootstrap", bootstrap);
    bootstrapExpect =
        Math.toIntExact(
            fields.integer("bootstrap_expect", bootstrapExpect, 0, Configuration.MAX_VOTERS));
    Fields performance = fields.child("performance");
    if (performance != null) {
      raftMultiplier =
          Math.toIntExact(
              performance.integer("raft_multiplier", raftMultiplier, 1, SLOWEST_MULTIPLIER));
      IgnoredKeys.accept(performance);
      performance.finish();
    }
    Fields autopilotSettings = fields.child("autopilot");
    if (autopilotSettings != null) {
      autopilot = autopilot(autopilotSettings, autopilot);
      autopilotSettings.finish();
    }
    stateMaxMb = Math.toIntExact(fields.integer("state_max_mb", stateMaxMb, 1, MAX_STATE_MB));
    serverService = fields.text("server_service", serverService);
    sessionTtlMin = fields.duration("session_ttl_min", sessionTtlMin);
    if (sessionTtlMin.isZero() || sessionTtlMin.compareTo(Session.MAX_TTL) > 0) {
      fields.refuse(
          "session_ttl_min",
          "is 0, or longer than the longest TTL of a session",
          "write at most " + Session.MAX_TTL.toHours() + "h, or remove it");
    }
  }

  private static AutopilotSettings autopilot(Fields autopilotSettings, AutopilotSettings before) {
    IgnoredKeys.accept(autopilotSettings);
    return new AutopilotSettings(
        autopilotSettings.bool("cleanup_dead_servers", before.cleanupDeadServers()),
        autopilotSettings.duration("last_contact_threshold", before.lastContactThreshold()),
        autopilotSettings.integer(
            "max_trailing_logs", before.maxTrailingLogs(), 0, Integer.MAX_VALUE),
        Math.toIntExact(
            autopilotSettings.integer(
                "min_quorum", before.minQuorum(), 0, Configuration.MAX_VOTERS)),
        autopilotSettings.duration("server_stabilization_time", before.serverStabilizationTime()));
  }

  private void validate(String name, Value value, Fields fields) {
    ConfigKeys.Key key = ConfigKeys.find(name);
    if (key != null && key.use() == ConfigKeys.Use.ACTED_ON) {
      values.add(key.name(), value);
    }
    if (key != null && key.use() == ConfigKeys.Use.PROTECTION && !empty(value)) {
      fields.refuse(
          name, "enables protection that this version does not provide", "remove it; " + key.doc());
    }
  }

  /** Whether a value enables nothing: null, false, empty, or made of such values. */
  static boolean empty(Value value) {
    return switch (value) {
      case Value.Null _ -> true;
      case Value.Bool b -> !b.value();
      case Value.Text t -> t.text().isEmpty();
      case Value.Num _ -> false;
      case Value.Arr list -> list.items().stream().allMatch(ConfigDraft::empty);
      case Value.Obj object ->
          object.members().values().stream().allMatch(member -> empty(member.value()));
    };
  }

  /** Adopts the options of the command line, which override all files. */
  void override(AgentOptions options) {
    nodeName = or(options.nodeName, nodeName);
    datacenter = or(options.datacenter, datacenter);
    dataDirectory = or(options.dataDirectory, dataDirectory);
    bindAddress = or(options.bindAddress, bindAddress);
    advertiseAddress = or(options.advertiseAddress, advertiseAddress);
    clientAddress = or(options.clientAddress, clientAddress);
    domain = or(options.domain, domain);
    logLevel = or(options.logLevel, logLevel);
    server = or(options.server, server);
    bootstrap = or(options.bootstrap, bootstrap);
    bootstrapExpect = or(options.bootstrapExpect, bootstrapExpect);
    gossip.override(options);
    ports =
        new AgentConfig.Ports(
            or(options.httpPort, ports.http()),
            or(options.httpsPort, ports.https()),
            or(options.dnsPort, ports.dns()),
            or(options.serverPort, ports.server()),
            or(options.serfLanPort, ports.serfLan()),
            ports.serfWan());
  }

  /** Replaces templates such as <code>{{ GetPrivateIP }}</code> by addresses of this host. */
  void expandAddressTemplates() throws ConfigException {
    bindAddress = AddressTemplate.expand("bind_addr", bindAddress);
    advertiseAddress = AddressTemplate.expand("advertise_addr", advertiseAddress);
    clientAddress = AddressTemplate.expand("client_addr", clientAddress);
    httpAddress = AddressTemplate.expand("addresses.http", httpAddress);
    httpsAddress = AddressTemplate.expand("addresses.https", httpsAddress);
    dnsAddress = AddressTemplate.expand("addresses.dns", dnsAddress);
    gossip.bindAddress = AddressTemplate.expand("serf_lan", gossip.bindAddress);
  }

  /** Turns HTTPS off if it has no certificate, and returns the notice; Consul starts then, too. */
  List<Problem> closeHttpsWithoutCertificate() throws ConfigException {
    if (ports.https() < 0 || tls.https() != null) {
      return List.of();
    }
    Problem notice =
        new Problem(
            "configuration",
            Position.START,
            "ports.https",
            String.valueOf(ports.https()),
            "the port stays closed, because there is no certificate",
            "write cert_file and key_file, or \"https\": -1");
    ports =
        new AgentConfig.Ports(
            ports.http(), -1, ports.dns(), ports.server(), ports.serfLan(), ports.serfWan());
    httpsAddress = "";
    return List.of(notice);
  }

  /** Addresses of other servers, from {@code retry_join} and {@code start_join}. */
  Set<String> joinAddresses() {
    Set<String> joinAddresses = new LinkedHashSet<>(gossip.retryJoin);
    joinAddresses.addAll(gossip.startJoin);
    return joinAddresses;
  }

  private static <T> T or(@Nullable T given, T otherwise) {
    return given == null ? otherwise : given;
  }

  /** Defaults of a development agent. */
  void developmentDefaults() {
    server = true;
    bootstrap = true;
    bindAddress = "127.0.0.1";
    logLevel = "info";
  }

  /** Splits a list that is separated by white space. */
  static List<String> words(String text) {
    List<String> words = new ArrayList<>();
    for (String word : text.strip().split("\\s+", -1)) {
      if (!word.isEmpty()) {
        words.add(word);
      }
    }
    return words;
  }
}
