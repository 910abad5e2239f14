package io.discovery.config;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.AutopilotSettings;
import io.discovery.config.keys.CoreKeys;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.NodeKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.config.keys.TlsKeys;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.document.JsonDocument;
import io.discovery.gossip.swim.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigReaderTest {
  private static final ConfigSchema SCHEMA = CoreKeys.with(List.of());
  private static final String SINGLE_SERVER =
      "\"server\": true, \"bootstrap_expect\": 1, \"data_dir\": \"d\", \"bind_addr\":"
          + " \"127.0.0.1\"";

  @TempDir private Path directory;
  private final AgentOptions options = new AgentOptions();

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  private AgentConfig read(String keys) throws IOException, ConfigException {
    options.configFiles.add(write("agent.json", "{" + SINGLE_SERVER + keys + "}"));
    return ConfigReader.read(SCHEMA, options);
  }

  private static List<Object> ui(AgentConfig config) {
    return List.of(
        config.get(ListenerKeys.UI),
        config.get(ListenerKeys.UI_SHOWS_VALUES),
        config.get(ListenerKeys.UI_ADDRESSES),
        config.get(ListenerKeys.UI_PORT));
  }

  private static List<Object> limits(AgentConfig config) {
    return List.of(
        config.get(ListenerKeys.MAX_CONNECTIONS),
        config.get(ListenerKeys.MAX_RPC_CONNECTIONS),
        config.get(ListenerKeys.RPC_HANDSHAKE));
  }

  private String refusal(String keys) {
    return String.valueOf(assertThrows(ConfigException.class, () -> read(keys)).getMessage());
  }

  @Test
  void aNamedFileThatIsTooLargeIsRefusedInsteadOfSkipped() {
    options.dev = true;
    String refusal = refusal(" ".repeat(JsonDocument.MAX_BYTES));
    assertContains(refusal, "agent.json is larger than 1048576 bytes");
  }

  @Test
  void aDevelopmentAgentNeedsNoConfiguration() throws ConfigException {
    options.dev = true;
    AgentConfig config = ConfigReader.read(SCHEMA, options);
    assertEquals("127.0.0.1", config.bindAddress());
    assertEquals(List.of("127.0.0.1:8500"), config.get(ListenerKeys.ADDRESSES));
    assertEquals(List.of("127.0.0.1"), config.get(DnsKeys.ADDRESSES));
    assertEquals("discovery", config.get(DnsKeys.DOMAIN));
    assertEquals("consul", config.get(DnsKeys.ALT_DOMAIN));
    assertTrue(config.temporary());
    assertEquals(Duration.ofSeconds(10), config.get(NodeKeys.SETTLE_RUN));
    assertEquals(Path.of("/run/discovery/puppet"), config.puppetStateDirectory());
  }

  @Test
  void theConfigurationOfAnExistingConsulServerIsAccepted() throws IOException, ConfigException {
    AgentConfig config =
        read(
            ", \"datacenter\": \"home\", \"client_addr\": \"0.0.0.0\", \"node_name\":"
                + " \"puppetmaster.example.lan\", \"ui_dir\": \"/opt/ui\"");
    assertEquals("home", config.datacenter());
    assertEquals("puppetmaster.example.lan", config.nodeName());
    assertEquals(List.of("0.0.0.0:8500"), config.get(ListenerKeys.ADDRESSES));
    assertEquals(List.of(), config.notices());
    assertEquals(List.of(true, false, List.of(), -1), ui(config));
  }

  @Test
  void theReadOnlyPortListensOnTheBindAddress() throws IOException, ConfigException {
    AgentConfig config = read(", \"ports\": {\"ui\": 8580}, \"ui\": false");
    assertEquals(List.of(false, false, List.of(config.bindAddress() + ":8580"), 8580), ui(config));
  }

  @Test
  void theReadOnlyPortHasSettingsOfItsOwn() throws IOException, ConfigException {
    AgentConfig config =
        read(
            ", \"ports\": {\"ui\": 80}, \"addresses\": {\"ui\": \"::1\"}, \"ui_config\":"
                + " {\"show_values\": true, \"metrics_provider\": \"prometheus\"}");
    assertEquals(List.of(true, true, List.of("[::1]:80"), 80), ui(config));
  }

  @Test
  void addressesToJoinGetTheGossipPortAndTheServerPort() throws IOException, ConfigException {
    options.set(ServerKeys.BOOTSTRAP_EXPECT, 3);
    options.servers.add("10.0.0.9");
    AgentConfig config =
        read(
            ", \"retry_join\": [\"10.0.0.2\", \"10.0.0.3:8301\", \"s4.example.lan:9000\"],"
                + " \"start_join\": [\"fd00::5\", \"10.0.0.2\"],"
                + " \"performance\": {\"raft_multiplier\": 2}, \"state_max_mb\": 64,"
                + " \"autopilot\": {\"min_quorum\": 3, \"last_contact_threshold\": \"1s\"}");
    assertEquals(
        List.of(
            3,
            List.of(
                "10.0.0.9:8300",
                "10.0.0.2:8300",
                "10.0.0.3:8300",
                "s4.example.lan:8300",
                "[fd00::5]:8300"),
            2,
            new AutopilotSettings(true, Duration.ofSeconds(1), 250, 3, Duration.ofSeconds(10)),
            64),
        List.of(
            config.get(ServerKeys.EXPECT),
            config.get(MemberKeys.SERVERS),
            config.get(ServerKeys.RAFT_MULTIPLIER),
            config.get(ServerKeys.AUTOPILOT),
            config.get(ServerKeys.STATE_MAX_MB)));
    assertEquals(
        List.of("10.0.0.9:8301", "10.0.0.2:8301", "10.0.0.3:8301", "s4.example.lan:9000"),
        config.get(MemberKeys.RETRY_MEMBERS));
    assertEquals(List.of("[fd00::5]:8301", "10.0.0.2:8301"), config.get(MemberKeys.START_MEMBERS));
  }

  @Test
  void eachServiceMayHaveItsOwnTtl() throws IOException, ConfigException {
    AgentConfig config =
        read(
            ", \"dns_config\": {\"service_ttl\": {\"*\": \"5s\", \"web\": \"10s\"},"
                + " \"udp_answer_limit\": 3}");
    assertEquals(
        Map.of("*", Duration.ofSeconds(5), "web", Duration.ofSeconds(10)),
        config.get(DnsKeys.SERVICE_TTLS));
    assertTrue(config.notices().getFirst().toString().contains("udp_answer_limit"));
  }

  @Test
  void theTimingOfGossipMayBeConfigured() throws IOException, ConfigException {
    Timing timing =
        read(", \"gossip_lan\": {\"probe_interval\": \"5s\", \"gossip_nodes\": 4}")
            .get(MemberKeys.TIMING);
    assertEquals(Duration.ofSeconds(5).toNanos(), timing.probeIntervalNanos());
    assertEquals(4, timing.gossipNodes());
    assertEquals(Timing.LAN.gossipIntervalNanos(), timing.gossipIntervalNanos());
  }

  @Test
  void aServerRemainsAMemberWhenItStopsUnlessConfiguredOtherwise()
      throws IOException, ConfigException {
    assertFalse(read("").get(MemberKeys.LEAVE_ON_TERMINATE));
    assertTrue(read("").get(MemberKeys.SKIP_LEAVE_ON_INTERRUPT));
    assertTrue(read(", \"leave_on_terminate\": true").get(MemberKeys.LEAVE_ON_TERMINATE));
  }

  @Test
  void anInvalidGossipKeyIsRefusedAndNotShown() throws IOException, ConfigException {
    String secret = "c2VjcmV0";
    String message = refusal(", \"encrypt\": \"" + secret + "\"");
    assertContains(message, "it must have 16, 24 or 32");
    assertLacks(message, secret);
  }

  @Test
  void theGossipKeyIsNotPrintedWithTheConfiguration() throws IOException, ConfigException {
    String key = "MDEyMzQ1Njc4OWFiY2RlZg==";
    AgentConfig config = read(", \"encrypt\": \"" + key + "\"");
    assertEquals(key, config.get(MemberKeys.ENCRYPT).reveal());
    assertFalse(config.toString().contains(key));
  }

  @Test
  void aBootstrapExpectationThatCannotBeMetIsRefused() {
    options.set(ServerKeys.BOOTSTRAP_EXPECT, 3);
    assertTrue(refusal(", \"ports\": {\"serf_lan\": -1}").contains("write the servers' addresses"));
    options.servers.add("10.0.0.2");
    options.set(ServerKeys.BOOTSTRAP, true);
    assertTrue(refusal("").contains("remove \"bootstrap\""));
    options.set(ServerKeys.BOOTSTRAP, false);
    options.servers.add("provider=aws secret_access_key=x");
    assertTrue(refusal("").contains("retry_join <hidden> is not the address of a server"));
  }

  @Test
  void laterFilesOverrideEarlierOnesAndOptionsOverrideAll() throws IOException, ConfigException {
    options.configFiles.add(
        write("1.json", "{" + SINGLE_SERVER + ", \"ports\": {\"http\": 1, \"dns\": 2}}"));
    options.configFiles.add(write("2.json", "{\"ports\": {\"dns\": 3}, \"node_name\": \"b\"}"));
    options.set(NodeKeys.GIVEN_NAME, "c");
    AgentConfig config = ConfigReader.read(SCHEMA, options);
    assertEquals(1, config.get(ListenerKeys.PORT));
    assertEquals(3, config.get(DnsKeys.PORT));
    assertEquals("c", config.nodeName());
  }

  @Test
  void aListWithOneEntryMayStandForAValueOrAnObject() throws IOException, ConfigException {
    AgentConfig config = read(", \"ports\": [{\"http\": 1}], \"node_name\": [\"a\"]");
    assertEquals(List.of(1, "a"), List.of(config.get(ListenerKeys.PORT), config.nodeName()));
  }

  @Test
  void aLaterFileTurnsTheVerificationOfOnePortOff() throws IOException, ConfigException {
    options.configFiles.add(write("1.json", "{\"verify_incoming_rpc\": true}"));
    assertTrue(read(", \"verify_incoming_rpc\": false").get(TlsKeys.SERVERS).isEmpty());
  }

  @Test
  void anEmptyFileIsAnEmptyConfiguration() throws IOException, ConfigException {
    options.configFiles.add(write("later.json", "\n"));
    assertEquals("dc1", read("").datacenter());
  }

  @Test
  void brokenDefinitionsInADirectoryAreNotConfiguration() throws IOException, ConfigException {
    options.configFiles.add(write("agent.conf", "{" + SINGLE_SERVER + "}"));
    Path definitions = Files.createDirectory(directory.resolve("conf.d"));
    Files.writeString(definitions.resolve("a.json"), "{\"servce\": {}}");
    Files.writeString(definitions.resolve("b.json"), "{\"service\": {\"port\": \"x\"}");
    Files.writeString(definitions.resolve("c.json"), "{\"datacenter\": \"home\"}");
    Files.createDirectory(definitions.resolve("d.json"));
    Files.writeString(definitions.resolve("e.yaml"), "node_name: web-1\n");
    options.configFiles.add(definitions);
    assertEquals("home", ConfigReader.read(SCHEMA, options).datacenter());
    assertEquals("web-1", ConfigReader.read(SCHEMA, options).nodeName());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"enable_acl_replication\": true",
        "\"enable_agent_tls_for_checks\": true",
        "\"auto_encrypt\": {\"tls\": true}"
      })
  void aKeyThatEnablesMissingProtectionIsRefused(String key) {
    String message = refusal(", " + key);
    assertContains(
        message,
        "agent.json:1:",
        "enables protection in Consul, but discovery does not support this setting");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"\"acl\": {}", "\"encrypt\": \"\"", "\"verify_incoming\": false", "\"acl\": null"})
  void aProtectionKeyThatEnablesNothingIsAccepted(String key) throws IOException, ConfigException {
    assertEquals(List.of(), read(", " + key).notices());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"recusors\": [] | recusors: unknown key; did you mean recursors?",
        "\"ports\": {\"http\": 99999} | ports.http: is not between -1 and 65535 (99999)",
        "\"ports\": {\"htp\": 1} | ports.htp: unknown key; did you mean http?",
        "\"datacenter\": \"a.b\" | datacenter \"a.b\"",
        "\"client_addr\": \"localhost\" | client_addr \"localhost\" is not an IP address",
        "\"recursors\": [\"10.0.0.1:99999\"] | has a port that is not between 1 and 65535",
        "\"log_level\": \"loud\" | log_level \"loud\"",
        "\"node_id\": \"1\" | node_id \"1\" is not a UUID",
        "\"settle_new\": \"soon\" | settle_new: invalid duration",
        "\"retry_interval\": \"0s\" | retry_interval: must be greater than zero",
        "\"gossip_lan\": {\"probe_timeout\": \"2s\"} | probe_timeout: is too long",
        "\"settle_run\": \"6m\" | write at most 5m",
        "\"puppet_state_dir\": \"state\" | puppet_state_dir: is not an absolute path",
        "\"data_dir\": \"e\" | the key is repeated"
      })
  void anInvalidValueIsRefusedWithItsKey(String key, String expected) {
    assertContains(refusal(", " + key), expected);
  }

  @Test
  void anAgentIsAClientByDefault() throws IOException, ConfigException {
    options.configFiles.add(
        write(
            "a.json",
            "{\"data_dir\": \"d\", \"bind_addr\": \"127.0.0.1\", \"retry_join\": [\"10.0.0.2\"]}"));
    AgentConfig config = ConfigReader.read(SCHEMA, options);
    assertFalse(config.server());
    assertEquals(List.of("10.0.0.2:8300"), config.get(MemberKeys.SERVERS));
    assertEquals(Duration.ofDays(3_650), config.get(DnsKeys.MAX_STALE));
  }

  @Test
  void aClientRefusesKeysOfServers() throws IOException {
    options.configFiles.add(write("a.json", "{\"data_dir\": \"d\", \"bootstrap_expect\": 3}"));
    String message =
        String.valueOf(
            assertThrows(ConfigException.class, () -> ConfigReader.read(SCHEMA, options))
                .getMessage());
    assertContains(
        message, "bootstrap_expect is 3, but this agent is not a server", "\"server\": true");
  }

  @Test
  void durationsAndBooleansMayBeStrings() throws IOException, ConfigException {
    AgentConfig config =
        read(
            ", \"settle_new\": \"1m30s\", \"settle_removed\": 5, \"settle_run\": \"0s\","
                + " \"puppet_state_dir\": \"/x\", \"enable_script_checks\": \"true\","
                + " \"session_ttl_min\": \"2s\"");
    assertEquals(Duration.ofSeconds(90), config.get(NodeKeys.SETTLE_NEW));
    assertEquals(Duration.ofSeconds(5), config.get(NodeKeys.SETTLE_REMOVED));
    assertEquals(Duration.ZERO, config.get(NodeKeys.SETTLE_RUN));
    assertEquals(Path.of("/x"), config.puppetStateDirectory());
    assertTrue(config.get(NodeKeys.SCRIPT_CHECKS_OVER_HTTP));
    assertEquals(Duration.ofSeconds(2), config.get(ServerKeys.SESSION_TTL_MIN));
  }

  @Test
  void theConnectionsOfOneClientAreLimitedAsInConsul() throws Exception {
    assertEquals(List.of(4096, 100, Duration.ofSeconds(10)), limits(read("")));
    AgentConfig given =
        read(
            ", \"limits\": {\"http_max_conns_per_client\": 200, \"rpc_rate\": -1,"
                + " \"rpc_max_conns_per_client\": 0, \"rpc_handshake_timeout\": \"5s\"}");
    assertEquals(List.of(200, Integer.MAX_VALUE, Duration.ofSeconds(5)), limits(given));
  }
}
