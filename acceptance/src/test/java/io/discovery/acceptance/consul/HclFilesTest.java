package io.discovery.acceptance.consul;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Listener;
import io.discovery.acceptance.Scenario;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Files in HCL mean the same to discovery and to Consul. Consul reads them, and then what {@code
 * discovery convert} makes of them, which also covers keys that discovery does not use.
 */
class HclFilesTest extends Scenario {
  private static final Path FILES = Path.of("src/test/resources/hcl");

  /** Every address in the files has this port, which the test replaces by its own. */
  private static final String PORT = "18080";

  /** Fields of a check that depend on when it has run. */
  private static final Set<String> RESULTS = Set.of("Status", "Output");

  private final Path home = Distribution.directory("hcl");
  private Path hcl;
  private View consul;

  /** What an agent has read, as values by path. */
  private record View(
      Map<String, String> configuration, Map<String, String> services, Map<String, String> checks) {
    static View of(Http agent) throws IOException {
      Json self = agent.get("/v1/agent/self").requireSuccess().json();
      Map<String, String> configuration = flat(self.get("DebugConfig"));
      // Each agent has other ports and another directory.
      configuration.keySet().removeIf(path -> path.matches("/\\w*(Port|Addr|DataDir).*"));
      flat(self.get("Meta")).forEach((key, value) -> configuration.put("/Meta" + key, value));
      Map<String, String> checks = flat(agent.get("/v1/agent/checks").requireSuccess().json());
      checks.keySet().removeIf(path -> RESULTS.contains(path.replaceFirst(".*/", "")));
      return new View(
          configuration, flat(agent.get("/v1/agent/services").requireSuccess().json()), checks);
    }
  }

  /** Consul reads the files in HCL. */
  @BeforeAll
  void start() throws IOException {
    int port = closeAtEnd(new Listener(Ports.free())).port();
    hcl = Files.createDirectory(home.resolve("hcl"));
    List<Path> files = files(FILES);
    assertTrue(files.size() >= 40, files::toString);
    for (Path each : files) {
      String text = Files.readString(each).replace(PORT, String.valueOf(port));
      Files.writeString(hcl.resolve(String.valueOf(each.getFileName())), text);
    }
    consul = viewOfConsul(hcl);
  }

  @Test
  @Order(1)
  void consulReadsTheSameFromTheConvertedFiles() throws IOException {
    Path json = Files.createDirectory(home.resolve("json"));
    for (Path each : files(hcl)) {
      Files.writeString(
          json.resolve(each.getFileName() + ".json"),
          Distribution.BUILT.command("convert", each.toString()).text());
    }
    View converted = viewOfConsul(json);
    assertEquals(List.of(), differences(consul.configuration(), converted.configuration()));
    assertEquals(consul.configuration().keySet(), converted.configuration().keySet());
    assertEquals("30s", consul.configuration().get("/DNSServiceTTL/web"));
  }

  @Test
  @Order(2)
  void discoveryReadsTheSameAsConsul() throws IOException {

    // Whatever the format, Consul shows no type for a check that is declared outside of a service.
    consul.checks().entrySet().removeIf(each -> each.toString().endsWith("/Type="));
    int http = Ports.free();
    int dns = Ports.free();
    try (Agent agent = Agent.of(home, http, dns, options(hcl, http, dns)).ready()) {
      Eventually.awaitEqual(
          List.of(),
          () -> {
            View ours = View.of(agent.http());
            List<String> all = new ArrayList<>(differences(consul.services(), ours.services()));
            all.addAll(differences(consul.checks(), ours.checks()));
            return all;
          });
      Map<String, String> ours = View.of(agent.http()).configuration();
      ours.keySet().retainAll(consul.configuration().keySet());
      ours.keySet().removeAll(Set.of("/Version", "/LogLevel", "/DNSAltDomain"));
      assertTrue(ours.size() >= 10, ours::toString);
      assertEquals(List.of(), differences(ours, consul.configuration()));
    }
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.sorted().toList();
    }
  }

  private String[] options(Path files, int http, int dns) throws IOException {
    return new String[] {
      "-config-dir=" + files,
      "-data-dir=" + Files.createTempDirectory(home, "data"),
      "-bind=127.0.0.1",
      "-hcl=server = true, bootstrap = true",
      "-hcl=ports { http = %d, dns = %d, server = %d, serf_lan = %d, serf_wan = -1 }"
          .formatted(http, dns, Ports.free(), Ports.free())
    };
  }

  private View viewOfConsul(Path files) throws IOException {
    int port = Ports.free();
    String[] line = options(files, port, Ports.free());
    Path own = Files.createTempDirectory(home, "consul");
    try (Agent agent = Agent.of(Consul.distribution(), own, port, -1, line).ready()) {
      // Consul has read all files before it listens.
      return View.of(agent.http());
    }
  }

  /** The expected values that are missing or different. */
  private static List<String> differences(
      Map<String, String> expected, Map<String, String> actual) {
    return expected.entrySet().stream()
        .filter(each -> !each.getValue().equals(actual.get(each.getKey())))
        .map(each -> each + " but is " + actual.get(each.getKey()))
        .toList();
  }

  private static Map<String, String> flat(Json document) {
    Map<String, String> values = new TreeMap<>();
    flatten("", document, values);
    return values;
  }

  private static void flatten(String path, Json value, Map<String, String> into) {
    if (value.value() instanceof Map) {
      value.names().forEach(name -> flatten(path + "/" + name, value.get(name), into));
    } else if (value.value() instanceof List<?> list) {
      into.put(path, list.size() + " entries");
      for (int i = 0; i < list.size(); i++) {
        flatten(path + "/" + i, value.get(i), into);
      }
    } else {
      into.put(path, value.text());
    }
  }
}
