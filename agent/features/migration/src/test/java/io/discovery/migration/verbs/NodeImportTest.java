package io.discovery.migration.verbs;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.api.RunningApi;
import io.discovery.api.json.Json;
import io.discovery.command.ApiClient;
import io.discovery.migration.consul.ConsulJson.CheckEntry;
import io.discovery.migration.consul.ConsulJson.NodeEntry;
import io.discovery.migration.consul.ConsulJson.ServiceEntry;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeImportTest {
  private static final String NODE = "{\"Node\": \"printer\", \"Address\": \"192.0.2.9\"}";

  /** As Consul has it after a monitor has written a result. */
  private static final String CHECK =
      """
      {"CheckID": "tcp", "Name": "", "Status": "passing", "Type": "",
       "Definition": {"TCP": "192.0.2.9:631", "Interval": "10s"}}
      """;

  private static <T> T read(String json, Class<T> type) {
    return Json.read(json.getBytes(StandardCharsets.UTF_8), type);
  }

  private static String copy(RunningApi api) {
    ConsulState state = new ConsulState();
    state.nodes.put(
        "printer",
        new ConsulState.Machine(
            read(NODE, NodeEntry.class), List.of(), List.of(read(CHECK, CheckEntry.class))));
    StringWriter report = new StringWriter();
    ApiClient client = new ApiClient("127.0.0.1:" + api.port(), "", "", /* stale= */ false, null);
    ImportRun run =
        new ImportRun(
            client,
            /* dryRun= */ false,
            /* detailed= */ false,
            /* overwrite= */ true,
            new PrintWriter(report));
    new NodeImport(run).copy(state);
    run.print();
    return report.toString().replaceAll("\\s+", " ");
  }

  @Test
  void aCheckWithoutNameAndTypeIsImportedOnce() {
    try (RunningApi api = new RunningApi()) {
      assertContains(copy(api), "nodes 1 0 0 0");
      String checks = api.get("/v1/health/node/printer").body();
      assertContains(checks, "\"CheckID\":\"tcp\",\"Name\":\"\"");
      assertContains(copy(api), "nodes 0 0 1 0");
    }
  }

  @Test
  void theDefaultOfSeveralPortsIsImportedAndMirrored() {
    String json = "{\"Port\":0,\"Ports\":[{\"Port\":90},{\"Port\":80,\"Default\":true}]}";
    ServiceEntry service = read(json, ServiceEntry.class);
    assertEquals(read("{\"Port\":80}", ServiceEntry.class), service);
    assertEquals(80, service.mirrored().port());
  }
}
