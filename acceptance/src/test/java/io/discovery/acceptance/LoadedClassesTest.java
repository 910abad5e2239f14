package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Limits the classes of a start. Each class of a start cache takes 7 KiB of every agent's memory.
 * Each other class is read or generated at every start. A library that only a feature needs does
 * not count, because a plain start does not load it.
 */
class LoadedClassesTest {
  private static final String DEFINITION =
      """
      {"service": {"name": "web", "port": 80, "check": {"args": ["/bin/true"], "interval": "1s"}}}
      """;

  /** The packages of such libraries. */
  private static final Pattern LAZY =
      Pattern.compile("org\\.(xbill|slf4j|eclipse\\.(jgit|angus))\\.");

  private static final String HANDSHAKE =
      "sun.security.ssl.CertificateVerify$T13CertificateVerifyMessage ";

  /** The JDK generates a class for each type switch that runs, and no cache keeps it. */
  private static final int MOST_TYPE_SWITCHES = 70;

  /** Of a feature that is not used: its keys, routes and metrics, and their handlers. */
  private static final int MOST_OF_A_FEATURE = 35;

  /** Features that run on every server, or whose replicated state it must be able to read. */
  private static final Map<String, Integer> MOST_OF_USED_FEATURES =
      Map.of(
          "external",
          105,
          "fleet",
          60,
          "git",
          50,
          "notify",
          70,
          "rolling",
          165,
          "snapshots",
          90,
          "timeline",
          140,
          "web",
          50);

  private static final String FEATURES =
      "datacenters doctor expected external fleet git inventory jgit migration notify queries"
          + " reservations rolling snapshots templates timeline watches web";

  /** The threads of features that a plain agent does not use. */
  private static final Pattern OPTIONAL_THREAD =
      Pattern.compile(
          "consul-mirror|external-|extra-runs|git-|notify|reservations|rolling|template");

  private final int serverPort = Ports.free();
  private final int gossipPort = Ports.free();

  /** The lines of each agent's log of classes, and the names of the threads of both. */
  private record Loaded(List<String> server, List<String> client, List<String> threads) {}

  @Test
  void aStartUsesItsCacheAndPaysForNoUnusedFeature() throws IOException {
    Loaded loaded = startBoth();
    for (List<String> all : List.of(loaded.server(), loaded.client())) {
      assertTrue(uncached(all).size() < all.size() / 2, "the cache is not in use");
      // A start loads all classes of its cache, whether it uses them or not.
      assertTrue(all.stream().anyMatch(line -> line.startsWith(HANDSHAKE)), "the cache lacks TLS");
      assertEquals(
          List.of(),
          all.stream().filter(line -> LAZY.matcher(line).lookingAt()).toList(),
          "neither a plain start nor the training may load these classes");
      for (String feature : FEATURES.split(" ", -1)) {
        List<String> own =
            all.stream().filter(it -> it.startsWith("io.discovery." + feature + ".")).toList();
        assertTrue(
            own.size() <= MOST_OF_USED_FEATURES.getOrDefault(feature, MOST_OF_A_FEATURE),
            () -> "every agent would keep these classes in memory:\n" + String.join("\n", own));
      }
    }
    assertEquals(
        List.of(),
        loaded.threads().stream().filter(it -> OPTIONAL_THREAD.matcher(it).lookingAt()).toList());
  }

  /** A measurement: on a busy machine, more timers fire during the training and the start. */
  @Test
  @Tag("long")
  void aServerAndAClientAgentWithAScriptCheckLoadFewClasses() throws IOException {
    Loaded loaded = startBoth();
    assertCounts("server", loaded.server(), 10_700, 120);
    assertCounts("client agent", loaded.client(), 8_800, 120);
  }

  private Loaded startBoth() throws IOException {
    Path servers = Distribution.directory("classes-server");
    Path clients = Distribution.directory("classes-client");
    try (Agent server = start(servers, "127.0.0.1", "\"server\": true, \"bootstrap_expect\": 1")) {
      awaitPassingCheck(server, "127.0.0.1");
      List<String> ofServer = Files.readAllLines(servers.resolve("classes.log"));
      try (Agent client = start(clients, "127.0.0.2", "\"retry_join\": [\"127.0.0.1\"]")) {
        awaitPassingCheck(client, "127.0.0.2");
        List<String> threads = threads(server);
        threads.addAll(threads(client));
        return new Loaded(ofServer, Files.readAllLines(clients.resolve("classes.log")), threads);
      }
    }
  }

  private static List<String> threads(Agent agent) throws IOException {
    List<String> names = new ArrayList<>();
    try (Stream<Path> tasks = Files.list(Path.of("/proc/" + agent.process().pid(), "task"))) {
      for (Path task : tasks.toList()) {
        try {
          names.add(Files.readString(task.resolve("comm")).strip());
        } catch (IOException _) {
          // The thread has ended.
        }
      }
    }
    return names;
  }

  /** Starts an agent from files alone, as the package does. */
  private Agent start(Path directory, String address, String role) throws IOException {
    Path definitions = Files.createDirectories(directory.resolve("conf.d"));
    Files.writeString(definitions.resolve("web.json"), DEFINITION);
    int http = Ports.free();
    int dns = Ports.free();
    Files.writeString(
        definitions.resolve("agent.json"),
        """
        {%s, "node_name": "n%d", "bind_addr": "%s", "data_dir": "%s",
         "ports": {"http": %d, "dns": %d, "server": %d, "serf_lan": %d}}
        """
            .formatted(
                role, http, address, directory.resolve("data"), http, dns, serverPort, gossipPort));
    String log = "-Xlog:class+load:file=classes.log:none:filecount=0";
    return Agent.withJavaOptions(log, directory, http, dns, "-config-dir=" + definitions);
  }

  private static void awaitPassingCheck(Agent agent, String address) {
    Eventually.awaitTrue(
        "DNS answers the instance at " + address,
        () -> agent.dig().brief("web.service.discovery.", "A").contains(address));
  }

  private static List<String> uncached(List<String> all) {
    return all.stream().filter(line -> !line.contains("shared objects")).toList();
  }

  private static void assertCounts(String role, List<String> all, int mostCached, int mostOthers) {
    List<String> uncached = uncached(all);
    List<String> others = uncached.stream().filter(line -> !line.contains("$$TypeSwitch")).toList();
    int cached = all.size() - uncached.size();
    int switches = uncached.size() - others.size();
    assertTrue(switches <= MOST_TYPE_SWITCHES, switches + " type switches run during a start");
    System.out.printf("%s: %d classes from the cache, %d others%n", role, cached, others.size());
    assertTrue(
        cached <= mostCached, cached + " classes come from the cache; what needs the new ones?");
    assertTrue(
        others.size() <= mostOthers,
        "these classes are not in the cache; add requests to TrainingRequests:\n"
            + String.join("\n", others));
  }
}
