package io.discovery.cli;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.agent.AgentSchema;
import io.discovery.config.AgentConfig;
import io.discovery.config.AgentOptions;
import io.discovery.config.ConfigReader;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.NodeKeys;
import io.discovery.config.schema.ConfigException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Command lines of units and containers that were written for Consul's agent. */
class ConsulOptionsTest {
  private static AgentConfig read(String... words) throws ConfigException {

    CommandSpec agent = CommandSpec.create();
    ConsulOptions.addTo(agent);
    CommandLine line = new CommandLine(agent);
    line.setOverwrittenOptionsAllowed(true);

    AgentOptions options = new AgentOptions();
    options.dev = true;
    options.keys.putAll(ConsulOptions.members(line.parseArgs(words)));
    return ConfigReader.read(AgentSchema.ALL, options);
  }

  @Test
  void hclSetsKeysButDeclaresNoService() throws ConfigException {
    AgentOptions options = new AgentOptions();
    options.dev = true;
    options.hcl.addAll(List.of("datacenter = \"one\"", "datacenter = \"two\" ports { dns = 53 }"));
    assertEquals("two", ConfigReader.read(AgentSchema.ALL, options).datacenter());
    assertEquals(53, ConfigReader.read(AgentSchema.ALL, options).get(DnsKeys.PORT));

    options.hcl.addAll(List.of("service { name = \"web\" }", "ports {"));
    String refusal =
        assertThrows(ConfigException.class, () -> ConfigReader.read(AgentSchema.ALL, options))
            .toString();
    assertContains(
        refusal,
        "-hcl:1:1: service: is read from files only",
        "-hcl:1:7: the bracket is never closed");
  }

  @Test
  void optionsSetMembersOfKeys() throws ConfigException {
    AgentConfig config =
        read("-grpc-port=8502", "-serf-wan-port=9", "-allow-write-http-from=10.0.0.0/8");
    assertEquals(9, config.get(NetworkKeys.WAN_PORT));
    assertTrue(config.get(ListenerKeys.HTTP_CONFIG).writers().restricted());
    assertEquals("ports.grpc", config.notices().getFirst().key());
  }

  @Test
  void optionsSetTheirConfigurationKeys() throws ConfigException {
    AgentConfig config =
        read(
            "-ui",
            "-log-json",
            "-enable-script-checks=false",
            "-node-meta",
            "rack:r1",
            "-node-meta=os:linux:12",
            "-node-id",
            "133F49E8-a419-243c-98e1-76d3b060bafb",
            "-alt-domain",
            "corp",
            "-recursor",
            "10.0.0.1",
            "-recursor=10.0.0.2",
            "-pid-file",
            "/run/consul.pid",
            "-segment=a");
    assertTrue(config.get(NodeKeys.LOG_JSON));
    assertEquals(false, config.get(NodeKeys.SCRIPT_CHECKS_OVER_HTTP));
    assertEquals(Map.of("rack", "r1", "os", "linux:12"), config.get(NodeKeys.META));
    assertEquals("133f49e8-a419-243c-98e1-76d3b060bafb", config.get(NodeKeys.ID));
    assertEquals("corp", config.get(DnsKeys.ALT_DOMAIN));
    assertEquals(2, config.get(DnsKeys.RECURSORS).size());
    assertEquals("/run/consul.pid", config.get(NodeKeys.PID_FILE));
    assertContains(config.notices().toString(), "segment");
    assertTrue(config.get(ListenerKeys.UI));
  }

  @Test
  void invalidValuesAreReportedWithTheirKey() {
    ConfigException refused =
        assertThrows(ConfigException.class, () -> read("-retry-interval", "soon"));
    assertContains(String.valueOf(refused.getMessage()), "command line", "retry_interval");
    assertThrows(ParameterException.class, () -> read("-retry-max=often"));
    assertThrows(ParameterException.class, () -> read("-ui=maybe"));
  }
}
