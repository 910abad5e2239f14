package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Watches and removed services after Puppet runs that do not notify the agent. */
class PuppetWatchTest {
  private final PuppetManagedAgent node = new PuppetManagedAgent("puppet-watch");
  private final Path handled = node.directory().resolve("handled");

  @Test
  void puppetRunsAddAndRemoveAWatch() throws IOException {
    Files.createFile(handled);
    assertTrue(node.apply(manifest("")), "no agent runs yet, and that is no failure");
    try (Agent agent = node.start().ready()) {
      assertTrue(node.apply(manifest(watch())));
      assertFalse(node.apply(manifest(watch())), "a second run changes nothing");
      agent.command("kv", "put", "greeting", "hello").check();
      Eventually.await("the handler", this::handled, all -> all.contains("\"Value\":\"aGVsbG8=\""));
      assertTrue(watched(agent).contains("greeting"), "named in the metrics");
      assertTrue(node.apply(manifest("")));
      Eventually.awaitTrue("the watch is gone", () -> !watched(agent).contains("greeting"));
    }
  }

  @Test
  void aServiceDeregisteredOverTheApiStaysDeregisteredWhenPuppetRemovesAnother()
      throws IOException {
    String web = "discovery::service { 'web': announce => 'at_once' }\n";
    String db = "discovery::service { 'db': announce => 'at_once' }\n";
    node.apply(manifest(web + db));
    try (Agent agent = node.start().ready()) {
      Eventually.awaitTrue("both services are registered", () -> services(agent).equals("db web"));
      agent.http().put("/v1/agent/service/deregister/web", "").requireSuccess();
      assertTrue(node.apply(manifest(web)));
      Eventually.awaitTrue("db is gone", () -> !services(agent).contains("db"));
      assertEquals("", services(agent));
    }
  }

  private static String services(Agent agent) throws IOException {
    String all = agent.http().text("/v1/agent/services");
    return String.join(
        " ", Stream.of("db", "web").filter(id -> all.contains("\"" + id + "\"")).toList());
  }

  private static String watched(Agent agent) throws IOException {
    String metrics = agent.http().text("/v1/agent/metrics?format=prometheus");
    return String.join(
        "\n",
        metrics.lines().filter(line -> line.startsWith("discovery_watch_runs_total")).toList());
  }

  private String handled() {
    return TextFiles.read(handled);
  }

  private String watch() {
    return """
    discovery::watch { 'greeting':
      type    => 'key',
      key     => 'greeting',
      handler => 'cat >> %s',
    }
    """
        .formatted(handled);
  }

  private String manifest(String more) {
    return """
    class { 'discovery':
      install_method => 'none',
      command        => '%s',
      config_dir     => '%s',
      data_dir       => '%s',
      bind_addr      => '127.0.0.1',
      server         => true,
      bootstrap      => true,
      ports          => %s,
    }
    %s
    """
        .formatted(Distribution.BUILT.launcher(), node.etc(), node.data(), node.ports(), more);
  }
}
