package io.discovery.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.config.AgentOptions;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.freeports.Ports;
import io.discovery.telemetry.log.Logging;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** The core needs no feature: two servers and a client agent do the main job without any. */
class WithoutFeaturesTest {
  private static final String HEALTH = "/v1/health/service/web";

  @TempDir private Path root;

  private final int firstServer = Ports.free();
  private final int dnsPort = Ports.free();

  /** Runs an agent with an empty list of features. */
  static final class Main {
    private Main() {}

    public static void main(String[] args) {
      Logging.outliveShutdown();
      AgentOptions options = new AgentOptions();
      options.configFiles.add(Path.of(args[0]));
      options.set(ListenerKeys.PORT, Integer.valueOf(args[1]));
      options.set(DnsKeys.PORT, Integer.valueOf(args[2]));
      System.exit(
          new Agent(List.of(), options)
              .run(new PrintWriter(System.err, true, StandardCharsets.UTF_8)));
    }
  }

  @Test
  void aFileAndItsCheckReachTheDnsOfAnotherServer() throws Exception {
    try (AgentProcess first = start("a", true, firstServer, Ports.free());
        AgentProcess second = start("b", true, Ports.free(), dnsPort);
        AgentProcess client = start("c", false, Ports.free(), Ports.free())) {
      for (AgentProcess each : List.of(first, second, client)) {
        each.awaitLog("agent started");
        each.awaitAnswer("/v1/status/leader", ":");
      }
      try (ServerSocket web = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
        Files.writeString(
            root.resolve("c/web.json"),
            """
            {"service": {"name": "web", "port": %1$d, "check": {"tcp": "127.0.0.1:%1$d", "interval": "1s"}}}
            """
                .formatted(web.getLocalPort()));
        second.awaitAnswer(HEALTH + "?passing", "web");
        assertEquals(List.of(web.getLocalPort()), portsInDns());
      }
      second.awaitAnswer(HEALTH, "critical");
      assertEquals(List.of(), portsInDns());
      assertThrows(FileNotFoundException.class, () -> first.get("/v1/snapshot"), "a feature");
    }
  }

  private AgentProcess start(String name, boolean server, int gossip, int dns) throws IOException {
    Path directory = Files.createDirectory(root.resolve(name));
    Files.writeString(
        directory.resolve("agent.json"),
        """
        {"node_name": "%s", "server": %b, "bootstrap_expect": %d, "data_dir": "%s",
         "bind_addr": "127.0.0.1", "retry_join": ["127.0.0.1:%d"], "retry_interval": "1s",
         "ports": {"serf_lan": %d, "server": %d}}
        """
            .formatted(
                name,
                server,
                server ? 2 : 0,
                root.resolve(name + ".data"),
                firstServer,
                gossip,
                Ports.free()));
    return new AgentProcess(Main.class, directory, Map.of(), dns);
  }

  private List<Integer> portsInDns() throws IOException {
    Record question = Record.newRecord(Name.fromString("web.service.consul."), Type.SRV, DClass.IN);
    return new SimpleResolver(new InetSocketAddress(InetAddress.getLoopbackAddress(), dnsPort))
        .send(Message.newQuery(question)).getSection(Section.ANSWER).stream()
            .map(each -> ((SRVRecord) each).getPort())
            .toList();
  }
}
