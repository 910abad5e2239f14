package io.discovery.acceptance.consul;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Page;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.faults.Namespaces;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Moves a site as described in {@code docs/start/consul.md}: the servers {@code a}, {@code b} and
 * {@code c}, and two clients, in random order. With {@code -Dmove.long=true} there are five
 * clients, and minutes pass; {@code -Dmove.seed} repeats an order.
 */
@Tag("release")
class MoveFromConsulTest extends Scenario {
  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  private static final boolean LONG = Boolean.getBoolean("move.long");
  private static final int SERVERS = 3;
  private static final int MACHINES = SERVERS + (LONG ? 5 : 2);

  /** Rounds of the probers between two machines; a round takes a tenth of a second. */
  private static final int ROUNDS_BETWEEN = LONG ? 250 : 5;

  private static final String FILES = "/etc/discovery/conf.d/";
  private static final String BESIDE = " -http-addr=127.0.0.1:9500";

  private final Page page = new Page(PROJECT.resolve("docs/start/consul.md"));
  private final long seed = Long.getLong("move.seed", System.nanoTime());
  private final List<Machine> site = new ArrayList<>();
  private final List<Prober> probers = new ArrayList<>();

  /** The expected answer for each name, at every moment and on every machine. */
  private final Map<String, Set<String>> names = new TreeMap<>();

  private Machine a;
  private Machine last;
  private String order = "";

  @BeforeAll
  void aSiteHasConsul() {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "only root can make networks");
    Path command = Consul.command();
    Namespaces network = closeAtEnd(new Namespaces(MACHINES));
    StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
    for (int slot = 1; slot <= MACHINES; slot++) {
      String name = name(slot);
      hosts.append("%s %s.example.lan %s%n".formatted(network.address(slot), name, name));
    }
    for (int slot = 1; slot <= MACHINES; slot++) {
      Machine each = closeAtEnd(new Machine(network, slot, name(slot), hosts.toString(), command));
      site.add(each);
      String role = slot <= SERVERS ? ", \"server\": true, \"bootstrap_expect\": 3" : "";
      each.write("/etc/consul/agent.json", configuration(each.address(), role));
      declare(each, "only-" + each.name());
      names.put("only-" + each.name() + ".service.consul", Set.of(each.address()));
      names.put(each.name() + ".node.home.consul", Set.of(each.address()));
    }
    // Without EDNS Consul returns at most three addresses. The fourth instance is always down.
    site.subList(1, 5).forEach(each -> declare(each, "web"));
    site.get(3).run("touch /run/web-is-down").requireSuccess();
    names.put("web.service.consul", Set.of("10.0.0.2", "10.0.0.3", "10.0.0.5"));
    declare(site.getLast(), "frail");
    site.forEach(each -> each.run("systemctl start consul").requireSuccess());
    put(
        "catalog/register",
        "{'Node': 'nas', 'Address': '10.0.9.9', 'Service': {'Service': 'nfs'}}");
    names.put("nfs.service.consul", Set.of("10.0.9.9"));
    put("kv/color", "green");
    a = site.getFirst();
    last = site.getLast();
  }

  private void put(String path, String body) {
    String command =
        "curl -sSf -X PUT -d '%s' 127.0.0.1:8500/v1/%s".formatted(body.replace('\'', '"'), path);
    Eventually.await(
        "Consul accepts " + path,
        () -> site.getFirst().run(command),
        finished -> finished.status() == 0);
  }

  private static String name(int slot) {
    return String.valueOf((char) ('a' + slot - 1));
  }

  /** The timing of gossip keeps a busy machine from being declared failed. */
  private static String configuration(String address, String role) {
    return """
    {
      "datacenter": "home", "data_dir": "/var/lib/consul", "enable_local_script_checks": true,
      "performance": {"raft_multiplier": 2, "leave_drain_time": "100ms"}, "retry_interval": "1s",
      "gossip_lan": {"suspicion_mult": 10}, "disable_update_check": true,
      "retry_join": ["10.0.0.1"], "bind_addr": "%s"%s
    }
    """
        .formatted(address, role);
  }

  /** The check is so slow that an unknown status would be visible before its first result. */
  private static void declare(Machine at, String service) {
    at.write(
        "/etc/consul/service_" + service + ".json",
        "{\"service\": {\"name\": \"%s\", \"port\": 80}}\n".formatted(service));
    at.write(
        "/etc/consul/check_" + service + ".json",
        """
        {"check": {
          "id": "%1$s_works", "name": "%1$s works", "service_id": "%1$s", "interval": "1s",
          "args": ["/bin/sh", "-c", "sleep 1; test ! -e /run/%1$s-is-down || exit 2"]
        }}
        """
            .formatted(service));
  }

  /** The probers then ask for all names until the move is over. */
  @Test
  @Order(1)
  @Prerequisite
  void allNamesResolveInConsul() {
    site.forEach(each -> run(each, "servers-file"));
    for (Machine each : List.of(a, last)) {
      int addresses = names.values().stream().mapToInt(Set::size).sum();
      String all = String.join(" ", names.keySet());
      Eventually.await("all names resolve", () -> ask(each, all), got -> got.size() == addresses);
      probers.add(closeAtEnd(new Prober(each.datagrams(), "127.0.0.1", names)));
    }
  }

  @Test
  @Order(2)
  @Prerequisite
  void serversStartBesideConsulAndMirrorIt() {
    site.forEach(each -> write(each, "/etc/discovery/agent.json"));
    List<Machine> servers = site.subList(0, SERVERS);
    for (String file : List.of("server.json", "beside.json", "mirror.json")) {
      servers.forEach(each -> write(each, FILES + file));
    }
    String install = page.commands("install");
    servers.parallelStream().forEach(each -> each.run(install).requireSuccess());
    Eventually.awaitText(
        "discovery has a leader",
        () -> a.run("curl -sSf 127.0.0.1:9500/v1/catalog/service/only-d").out(),
        "\"source\"");
  }

  @Test
  @Order(3)
  @Prerequisite
  void compareFindsNoDifferenceAfterTheImport() {
    run(a, "import");
    Eventually.await(
        "compare finds no difference", () -> a.run(page.commands("compare")), f -> f.status() == 0);
  }

  @Test
  @Order(4)
  @Prerequisite
  void theResolversChangeToDiscovery() {
    site.forEach(each -> run(each, "resolver"));
  }

  @Test
  @Order(5)
  void aCheckOfConsulCountsAlsoAfterAChangeOfLeader() {
    Eventually.await(
        "another server leads",
        () -> a.run("discovery operator raft transfer-leader" + BESIDE),
        f -> f.status() == 0);
    aCheckOfConsulCounts(last, a);
  }

  @Test
  @Order(6)
  @Prerequisite
  void eachMachineReplacesItsAgent() {
    order = replaceAll();
  }

  @Test
  @Order(7)
  @Prerequisite
  void theMirrorIsTurnedOff() {
    site.subList(0, SERVERS).forEach(each -> run(each, "off"));
    Eventually.await(
        "nothing is mirrored",
        () -> last.run("curl -sSf 127.0.0.1:8500/v1/health/state/any").requireSuccess().out(),
        checks -> !checks.contains("consulMirror"));
    rounds(ROUNDS_BETWEEN);
  }

  @Test
  @Order(8)
  void everyNameWasAnsweredThroughoutTheMove() {
    System.out.println(order + ", queries " + probers.stream().mapToInt(Prober::asked).sum());
    assertEquals(List.of(), probers.stream().flatMap(p -> p.end().stream()).toList(), order);
  }

  @Test
  @Order(9)
  void theKeysHaveMovedAndNoNodeIsMarkedAsMirrored() {
    assertEquals("green\n", last.run("discovery kv get color").requireSuccess().out());
    String catalog = last.run("curl -sSf 127.0.0.1:8500/v1/catalog/nodes").requireSuccess().out();
    assertLacks(catalog, "\"source\"");
  }

  @Test
  @Order(10)
  void everyBlockOfThePageHasRun() {
    assertEquals(Set.of(), page.unused());
  }

  /** Returns the order. */
  private String replaceAll() {
    List<Machine> order = new ArrayList<>(site);
    Collections.shuffle(order, new Random(seed));
    boolean imported = false;
    for (Machine each : order) {
      boolean server = site.indexOf(each) < SERVERS;
      if (server && !imported) {
        run(each, "import-nodes");
        imported = true;
      }
      run(each, server ? "replace-server" : "replace-client");
      Eventually.await(
          each.name() + " has announced its service",
          () -> each.run("curl -sSf 127.0.0.1:8500/v1/health/service/only-" + each.name()).out(),
          instances -> instances.contains("serfHealth") && !instances.contains("consulMirror"));
      rounds(ROUNDS_BETWEEN);
    }
    return "seed " + seed + ", order " + order.stream().map(Machine::name).toList();
  }

  private void rounds(int count) {
    Prober prober = probers.getFirst();
    int wanted = prober.asked() + count * names.size();
    Eventually.await(
        "the prober goes on", Duration.ofMinutes(5), prober::asked, asked -> asked >= wanted);
  }

  private void write(Machine at, String path) {
    at.write(path, page.file(path));
  }

  private void run(Machine at, String block) {
    at.run(page.commands(block)).requireSuccess();
  }

  private static List<String> ask(Machine at, String names) {
    return at.run("dig +short @127.0.0.1 " + names).out().lines().toList();
  }

  /** A critical service of a Consul agent is not in DNS, also after a change of leader. */
  private static void aCheckOfConsulCounts(Machine unhealthy, Machine asking) {
    String name = "frail.service.consul";
    unhealthy.run("touch /run/frail-is-down").requireSuccess();
    Eventually.await("the service is gone", () -> ask(asking, name), List::isEmpty);
    String why = asking.run("discovery why frail" + BESIDE).output();
    assertContains(why, "it comes from Consul", "frail_works");
    unhealthy.run("rm /run/frail-is-down").requireSuccess();
    Eventually.awaitEqual(List.of(unhealthy.address()), () -> ask(asking, name));
  }
}
