package io.discovery.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.config.AgentConfig;
import io.discovery.config.AgentOptions;
import io.discovery.config.ConfigReader;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.schema.ConfigException;
import io.discovery.datacenters.DatacenterKeys;
import io.discovery.document.FileFormat;
import io.discovery.document.Problem;
import io.discovery.snapshots.SnapshotKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of features in the configuration of an agent. */
class AgentSchemaTest {
  @TempDir private Path directory;

  private AgentConfig read(String keys) throws IOException, ConfigException {
    String server =
        "\"server\": true, \"bootstrap_expect\": 1, \"data_dir\": \"d\", \"bind_addr\":"
            + " \"127.0.0.1\"";
    AgentOptions options = new AgentOptions();
    options.configFiles.add(
        Files.writeString(directory.resolve("agent.json"), "{" + server + keys + "}"));
    return ConfigReader.read(AgentSchema.ALL, options);
  }

  private String refusal(String keys) {
    return String.valueOf(assertThrows(ConfigException.class, () -> read(keys)).getMessage());
  }

  private static List<Object> snapshots(AgentConfig config) {
    return List.of(
        config.get(SnapshotKeys.EVERY),
        config.get(SnapshotKeys.KEEP),
        config.get(SnapshotKeys.DIRECTORY).orElseThrow());
  }

  @Test
  void aRefusedWatchDoesNotStopAnAgentButIsReportedByValidation() throws Exception {
    String watches = ", \"watches\": [{\"type\": \"nodes\"}]";
    assertEquals("dc1", read(watches).datacenter());
    assertTrue(
        ConfigReader.inspectFile(
                AgentSchema.ALL, directory.resolve("agent.json"), FileFormat.BY_NAME)
            .problems()
            .toString()
            .contains(
                "watches[0]: needs exactly one of \"args\" and \"handler\"; write \"args\":"));
  }

  @Test
  void aServerStoresSnapshotsNextToItsDataDirectoryByDefault() throws IOException, ConfigException {
    assertEquals(
        List.of(Duration.ofDays(1), 7, Path.of("d-snapshots").toAbsolutePath()),
        snapshots(read("")));
    assertEquals(
        List.of(Duration.ofHours(6), 28, Path.of("/b")),
        snapshots(
            read(", \"snapshots\": {\"every\": \"6h\", \"keep\": 28, \"directory\": \"/b\"}")));
    assertEquals(
        Optional.empty(), read(", \"snapshots\": {\"every\": 0}").get(SnapshotKeys.DIRECTORY));
    assertTrue(refusal(", \"snapshots\": {\"every\": \"1ms\"}").contains("snapshots.every"));
    assertTrue(refusal(", \"snapshots\": {\"directory\": \"b\"}").contains("not an absolute path"));
    assertTrue(refusal(", \"snapshots\": {\"kept\": 3}").contains("snapshots.kept"));
  }

  @Test
  void serversOfOtherDatacentersGetTheServerPort() throws IOException, ConfigException {
    AgentConfig config =
        read(
            ", \"retry_join_wan\": [\"192.0.2.7:8302\", \"a b\"], \"start_join_wan\":"
                + " \"b.example.lan:9\", \"advertise_addr_wan\": \"192.0.2.1\"");
    assertEquals(List.of("192.0.2.7:8300", "b.example.lan:9"), config.get(DatacenterKeys.JOIN));
    assertEquals(
        Map.of("wan", "192.0.2.1", "wan_ipv4", "192.0.2.1"),
        config.get(NetworkKeys.TAGGED_ADDRESSES));
    assertEquals(List.of("retry_join_wan"), config.notices().stream().map(Problem::key).toList());
  }

  @Test
  void noKeyIsBothUsedAndIgnored() {
    assertEquals(AgentSchema.ALL.names().stream().distinct().toList(), AgentSchema.ALL.names());
  }
}
