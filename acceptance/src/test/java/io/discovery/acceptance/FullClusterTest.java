package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Whatever a cluster accepts, it can list, save and restore. The servers have a small heap and a
 * small limit of their state. With {@code -Dfull.heap=256} they have the defaults of a host with 1
 * GiB, and each verb runs through each kind of agent.
 */
@Tag("release")
class FullClusterTest {
  private static final int SMALL_HEAP_MIB = 96;
  private static final int HEAP_MIB = Integer.getInteger("full.heap", SMALL_HEAP_MIB);
  private static final boolean LONG = HEAP_MIB > SMALL_HEAP_MIB;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final int SERVICES = 5;

  /** Limits of the short run, MiB. With both, some answers exceed the buffer of a server. */
  private static final int KEYS_MIB = 18;

  private static final int INSTANCES_MIB = 8;

  /** A verb that streams needs no more, whatever the size of the state. */
  private static final String STREAMING = "-Xmx16m -Xmn4m";

  private final Path files = Distribution.directory("full-files");
  private final String snapshot = files.resolve("full.snap").toString();

  /** The leader, a follower and a client agent. */
  private final List<Agent> agents = new ArrayList<>();

  private int turn;

  @Test
  void aClusterFullOfKeys() throws IOException {
    String export;
    try (Servers servers =
        cluster("full-keys", KEYS_MIB, "\"every\": \"" + (LONG ? 30 : 5) + "s\"")) {
      start(servers);
      int small = LONG ? 500 : 20;
      int keys = fill(i -> key(i, i < small ? 10 : 75_000));
      export = run(agents.getFirst(), STREAMING, "kv", "export");
      assertEquals(keys, count(export, "\"key\": "));
      if (LONG) {
        expect(keys, "\"key\": ", STREAMING, "kv", "export");
      }
      expect(keys, "\n", STREAMING, "kv", "get", "-recurse");
      expect(keys, "\n", STREAMING, "kv", "get", "-keys", "k/");
      expect(keys, "\"Key\": ", STREAMING, "watch", "-type=keyprefix", "-prefix=k/");
      saveAndRestore();
      restoreAutomaticSnapshot(servers.all().getFirst());
      killRunning(servers);
    }
    try (Servers servers = cluster("full-keys-new", KEYS_MIB, "")) {
      start(servers);
      run(agents.getLast(), STREAMING, "snapshot", "restore", snapshot);
      assertTrue(export.equals(run(next(), STREAMING, "kv", "export")), "the restored keys differ");

      // The checks that warn of the full state need room too, and may have come after the last key.
      run(next(), STREAMING, "kv", "delete", "k/%06d".formatted(count(export, "\"key\": ") - 1));
      export = run(next(), STREAMING, "kv", "export");
      run(next(), STREAMING, "kv", "delete", "-recurse", "k/");
      assertEquals("[]\n", run(next(), STREAMING, "kv", "export"));
      Path file = Files.writeString(files.resolve("keys.json"), export);
      run(next(), STREAMING, "kv", "import", "@" + file);
      assertTrue(export.equals(run(next(), STREAMING, "kv", "export")), "the imported keys differ");
      Files.delete(file);
      killRunning(servers);
    }
  }

  @Test
  void aClusterFullOfInstances() throws IOException {
    int nodes;
    try (Servers servers = cluster("full-instances", INSTANCES_MIB, "")) {
      start(servers);
      nodes =
          10
              * fill(i ->
                  IntStream.range(10 * i, 10 * i + 10)
                      .mapToObj(FullClusterTest::node)
                      .collect(joining(",")));
      expect(nodes, "\"ansible_host\": \"127.1.", "", "inventory");
      expect(SERVICES * nodes, "\"Node\": \"host", "", "inventory", "-instances");
      expect(nodes, "\nhost", "", "catalog", "nodes", "-detailed");
      expect(nodes, "\nhost", "", "catalog", "nodes", "-service=s0");
      expect(SERVICES, "metrics,prod", STREAMING, "catalog", "services", "-tags");
      expect(SERVICES * nodes, "\"Node\": \"host", STREAMING, "watch", "-type=checks");
      expect(1, nodes + " of " + nodes + " instances", "", "why", "s0");
      Eventually.await(
          "all are alive",
          () -> count(run(next(), STREAMING, "members"), " alive "),
          it -> it == 4);
      expect(1, "Total: " + SERVICES * nodes + "\n", STREAMING, "operator", "usage", "instances");
      String targets =
          new Http(next().httpPort(), TIMEOUT).get("/v1/sd/prometheus").requireSuccess().body();
      assertTrue(count(targets, "\"targets\"") >= SERVICES * nodes);
      saveAndRestore();
      killRunning(servers);
    }
    try (Servers servers = cluster("full-instances-new", INSTANCES_MIB, "")) {
      start(servers);
      run(agents.get(1), STREAMING, "snapshot", "restore", snapshot);
      // Each server answers from its own copy.
      for (Agent each : servers.all()) {
        Eventually.await(
            "all instances are restored",
            () -> count(run(each, "", "catalog", "nodes", "-service=s4"), "\nhost"),
            found -> found == nodes);
      }
      killRunning(servers);
    }
  }

  /**
   * @param snapshots keys of the automatic snapshots of the first server
   */
  private static Servers cluster(String name, int limitMib, String snapshots) {
    String limit = LONG ? "" : "\"state_max_mb\": " + limitMib + ", ";
    return new Servers(
            name, 3, 3, slot -> limit + "\"snapshots\": {" + (slot == 1 ? snapshots : "") + "}")
        .withJavaOptions("-Xmx" + HEAP_MIB + "m")
        // The short run shares its machine with other tests.
        .withRaftMultiplier(LONG ? 1 : 10);
  }

  private void start(Servers servers) {
    IntStream.range(0, 3).forEach(_ -> servers.start());
    Agent client = servers.client("client");
    servers.all().forEach(Agent::ready);
    Agent leader = servers.leader();
    Agent follower = servers.all().get((servers.all().indexOf(leader) + 1) % 3);
    agents.clear();
    agents.addAll(List.of(leader, follower, client.ready()));
    Eventually.await(
        "all agents are in the catalog",
        () -> count(leader.http().get("/v1/health/state/passing").body(), "\"serfHealth\""),
        found -> found == 4);
  }

  /** Writes transactions until the limit refuses one, and returns how many were accepted. */
  private int fill(IntFunction<String> operations) {
    Http leader = new Http(agents.getFirst().httpPort(), TIMEOUT);
    for (int i = 0; ; i++) {
      String body = "[" + operations.apply(i) + "]";
      // A repeated transaction has the same effect.
      Http.Reply reply =
          Eventually.await(
              "a write is answered", () -> leader.put("/v1/txn", body), it -> it.status() != 500);
      if (reply.status() == 507) {
        assertContains(reply.body(), "state_max_mb");
        report("%d transactions, then %s".formatted(i, reply.body()));
        return i;
      }
      reply.requireSuccess();
    }
  }

  private static String key(int number, int randomBytes) {
    byte[] random = new byte[randomBytes];
    new Random(number).nextBytes(random);
    // The value is text, so that the output of the verbs is.
    byte[] value = Base64.getEncoder().encode(random);
    return "{\"KV\": {\"Verb\": \"set\", \"Key\": \"k/%06d\", \"Value\": \"%s\"}}"
        .formatted(number, Base64.getEncoder().encodeToString(value));
  }

  private static String node(int number) {
    String name = "host" + number + ".example.test";
    StringBuilder operations =
        new StringBuilder(
            """
            {"Node": {"Verb": "set", "Node": {"Node": "%s", "Address": "127.1.%d.%d", "Meta": {"rack": "r1"}}}}
            """
                .formatted(name, number / 250, number % 250));
    for (int i = 0; i < SERVICES; i++) {
      operations.append(
          """
          ,{"Service": {"Verb": "set", "Node": "%1$s", "Service": {"ID": "s%2$d", "Service": "s%2$d",
            "Port": 80, "Tags": ["prod", "metrics"], "Meta": {"release": "42"}}}}
          ,{"Check": {"Verb": "set", "Check": {"Node": "%1$s", "CheckID": "c%2$d", "Name": "port",
            "ServiceID": "s%2$d", "Status": "passing"}}}
          """
              .formatted(name, i));
    }
    return operations.toString();
  }

  /** Restores the full state beside itself, which needs the most memory. */
  private void saveAndRestore() throws IOException {
    expect(1, "Saved and verified", STREAMING, "snapshot", "save", snapshot);
    report("the snapshot has " + Files.size(Path.of(snapshot)) + " bytes");
    assertEquals(1, count(run(next(), STREAMING, "snapshot", "inspect", snapshot), "Index "));
    // A cached answer must not keep the replaced state in memory.
    for (Agent each : agents) {
      var _ = each.http().get("/v1/kv/k/000000");
      each.http().get("/v1/catalog/services").requireSuccess();
      var _ = each.dig().brief("consul.service.discovery", "SRV");
    }
    expect(1, "Restored snapshot", STREAMING, "snapshot", "restore", snapshot);
  }

  /** Waits for an automatic snapshot of the present state, and restores it. */
  private void restoreAutomaticSnapshot(Agent server) throws IOException {
    long index = server.http().get("/v1/kv/k/?keys").requireSuccess().index();
    Eventually.awaitTrue(
        "an automatic snapshot of the full state is restored",
        () -> {
          String name = "";
          for (String line :
              server.command("snapshot", "list").run().out().lines().skip(1).toList()) {
            String[] cells = line.split(" {2,}", -1);
            if (name.isEmpty() && cells.length == 7 && Long.parseLong(cells[3]) >= index) {
              name = cells[0];
            }
          }
          return !name.isEmpty()
              && run(next(), STREAMING, "snapshot", "restore", name).equals("Restored snapshot\n");
        });
  }

  private Agent next() {
    return agents.get(turn++ % agents.size());
  }

  /** Requires that the output of the verb has the text so many times. */
  private void expect(int times, String text, String javaOptions, String... verb) {
    for (int i = 0; i < (LONG ? agents.size() : 1); i++) {
      assertEquals(times, count(run(next(), javaOptions, verb), text), String.join(" ", verb));
    }
  }

  private String run(Agent at, String javaOptions, String... verb) {
    long begin = System.nanoTime();
    Command.Finished done =
        at.command(verb).with("DISCOVERY_JAVA_OPTS", javaOptions).within(TIMEOUT).run();
    assertEquals(0, done.status(), () -> String.join(" ", verb) + ": " + done.err());
    report(
        "%s at agent %d: %d ms, %d characters"
            .formatted(
                String.join(" ", verb).replace(files + "/", ""),
                agents.indexOf(at),
                (System.nanoTime() - begin) / 1_000_000,
                done.out().length()));
    return done.out();
  }

  /** No server may have run out of memory. */
  private void killRunning(Servers servers) {
    for (Agent each : servers.all()) {
      assertTrue(each.process().isAlive(), each::logged);
    }
    // Nothing more is asked of them, and a regular stop takes seconds.
    agents.getLast().kill();
    servers.all().forEach(Agent::kill);
  }

  private static void report(String figure) {
    if (LONG) {
      System.out.println(figure);
    }
  }

  private static int count(String text, String part) {
    int count = 0;
    for (int at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) {
      count++;
    }
    return count;
  }
}
