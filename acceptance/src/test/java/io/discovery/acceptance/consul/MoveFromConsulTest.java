package io.discovery.acceptance.consul;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.faults.Namespaces;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Migrates a site of four machines as described in {@code docs/consul.md}. Machines {@code a},
 * {@code b} and {@code c} get discovery first; {@code d} has only Consul while {@code b} and {@code
 * c} have only discovery.
 */
@Tag("system")
class MoveFromConsulTest {
  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();

  private static final String SERVER = "/etc/discovery/conf.d/server.json";
  private static final String COPY = "/usr/local/sbin/copy-from-consul";
  private static final List<String> DIFFERS = List.of("consul differs");

  private final Page page = new Page(PROJECT.resolve("docs/consul.md"));
  private final List<Machine> site = new ArrayList<>();
  private final List<Prober> probers = new ArrayList<>();

  /** The probers whose faults are expected. */
  private final List<Prober> controls = new ArrayList<>();

  private @Nullable Namespaces network;

  @BeforeEach
  void aSiteHasConsul() {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "only root can make networks");
    Path command = Consul.command();
    Namespaces network = new Namespaces(4);
    this.network = network;
    StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
    for (int slot = 1; slot <= 4; slot++) {
      String name = name(slot);
      hosts.append("%s %s.example.lan %s%n".formatted(network.address(slot), name, name));
    }
    for (int slot = 1; slot <= 4; slot++) {
      site.add(new Machine(network, slot, name(slot), hosts.toString(), command));
    }
    for (Machine each : site) {
      String role =
          each == site.getFirst()
              ? "\"server\": true, \"bootstrap_expect\": 1"
              : "\"retry_join\": [\"10.0.0.1\"]";
      each.write("/etc/consul/agent.json", configuration(each.address(), role));
      if (each != site.getFirst()) {
        declare(each, "web");
      }
      declare(each, "only-" + each.name());
    }
    declare(site.getLast(), "frail");
    site.forEach(each -> each.run("systemctl start consul").requireSuccess());
  }

  private static String name(int slot) {
    return String.valueOf((char) ('a' + slot - 1));
  }

  private static String configuration(String address, String role) {
    return """
    {
      "datacenter": "home", "data_dir": "/var/lib/consul", "enable_local_script_checks": true,
      "performance": {"raft_multiplier": 1, "leave_drain_time": "100ms"}, "retry_interval": "1s",
      "bind_addr": "%s", %s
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

  @AfterEach
  void nothingIsLeft() {
    probers.forEach(Prober::close);
    controls.forEach(Prober::close);
    site.forEach(Machine::close);
    if (network != null) {
      network.close();
    }
  }

  @Test
  void everyNameIsAnsweredThroughoutTheMigration() {
    Machine a = site.get(0);
    Machine b = site.get(1);
    Machine c = site.get(2);
    Machine d = site.get(3);
    site.forEach(each -> each.run(page.commands("servers-file")).requireSuccess());
    site.forEach(each -> answers(each, "127.0.0.1", 53));
    site.forEach(each -> probers.add(new Prober(each.datagrams(), "127.0.0.1", names())));

    a.run("consul kv put color green").requireSuccess();
    for (Machine each : List.of(a, b, c)) {
      each.write(SERVER, page.file(SERVER));
      install(each);
    }
    answers(a, "127.0.0.1", 9600, List.of("only-a", "only-b", "only-c"), 3);
    a.run(page.commands("kv")).requireSuccess();
    a.write(COPY, page.file(COPY));
    a.run(page.commands("copy")).requireSuccess();
    Eventually.await(
        "only the servers' own service differs",
        () -> a.run(page.commands("compare")).requireSuccess().out().lines().toList(),
        output ->
            output.stream().filter(line -> line.endsWith("differs")).toList().equals(DIFFERS));

    List.of(a, b, c).forEach(each -> each.run(page.commands("resolver")).requireSuccess());
    d.run(page.commands("resolver-without-agent")).requireSuccess();
    Prober both = withBothServers(a);
    replace(b, "away");
    replace(c, "away");
    aCheckOfConsulCounts(d, b);
    Eventually.awaitTrue(
        "a resolver with both servers misses an answer", () -> answersNegatively(both, "only-b"));

    install(d);
    d.run(page.commands("resolver")).requireSuccess();
    replace(d, "away");
    a.run(page.commands("copied")).requireSuccess();
    replace(a, "away-from-a");
    answers(a, "127.0.0.1", 8600);

    probers.forEach(each -> assertTrue(each.asked() > 500, each.asked() + " questions"));
    assertEquals(List.of(), probers.stream().flatMap(each -> each.end().stream()).toList());
    assertEquals("green\n", d.run("discovery kv get color").requireSuccess().out());
    assertEquals(Set.of(), page.unused());
  }

  private void install(Machine each) {
    for (String path : List.of("/etc/discovery/agent.json", "/etc/discovery/conf.d/ports.json")) {
      each.write(path, page.file(path));
    }
    each.run(page.commands("install")).requireSuccess();
  }

  private void replace(Machine each, String away) {
    each.run(page.commands(away)).requireSuccess();
    each.run(page.commands("replace")).requireSuccess();
  }

  private static boolean answersNegatively(Prober prober, String service) {
    return prober.faults().stream()
        .anyMatch(fault -> fault.endsWith(service + ".service.consul: rcode 3"));
  }

  /**
   * The expected answer for each name, at every moment and on every machine. Without EDNS Consul
   * returns at most three addresses.
   */
  private Map<String, Set<String>> names() {
    return Map.of(
        "web.service.consul", Set.of("10.0.0.2", "10.0.0.3", "10.0.0.4"),
        "only-a.service.consul", Set.of("10.0.0.1"),
        "only-b.service.consul", Set.of("10.0.0.2"),
        "only-c.service.home.consul", Set.of("10.0.0.3"),
        "only-d.service.consul", Set.of("10.0.0.4"),
        "b.node.consul", Set.of("10.0.0.2"),
        "d.node.home.consul", Set.of("10.0.0.4"));
  }

  /** Waits until all services are healthy on that server. */
  private static void answers(Machine at, String server, int port) {
    answers(at, server, port, List.of("web", "only-a", "only-b", "only-c", "only-d", "frail"), 8);
  }

  private static void answers(
      Machine at, String server, int port, List<String> services, int instances) {
    Eventually.await(
        at.name() + " resolves " + services,
        () -> ask(at, server, port, services),
        actual -> actual.size() == instances);
  }

  private static List<String> ask(Machine at, String server, int port, List<String> services) {
    StringBuilder question = new StringBuilder("dig +short @%s -p %d".formatted(server, port));
    for (String service : services) {
      question.append(' ').append(service).append(".service.consul");
    }
    return at.run(question.toString()).out().lines().toList();
  }

  /** A critical service of a Consul agent is not in DNS, even on machines without Consul. */
  private static void aCheckOfConsulCounts(Machine unhealthy, Machine asking) {
    unhealthy.run("touch /run/frail-is-down").requireSuccess();
    Eventually.await(
        "the service is gone", () -> ask(asking, "127.0.0.1", 53, List.of("frail")), List::isEmpty);
    unhealthy.run("rm /run/frail-is-down").requireSuccess();
    Eventually.await(
        "the service is in DNS again",
        () -> ask(asking, "127.0.0.1", 53, List.of("frail")),
        actual -> actual.equals(List.of(unhealthy.address())));
  }

  /**
   * Starts a second resolver on that machine that uses both Consul and discovery for the domain.
   */
  private Prober withBothServers(Machine at) {
    at.run(
            """
            systemd-run --unit=both dnsmasq --keep-in-foreground --user=root --conf-file=/dev/null \\
              --no-resolv --listen-address=127.0.0.2 --bind-interfaces --pid-file=/run/both.pid \\
              --server=/consul/127.0.0.1#8600 --server=/consul/127.0.0.1#9600
            """)
        .requireSuccess();
    answers(at, "127.0.0.2", 53);
    Prober both = new Prober(at.datagrams(), "127.0.0.2", names());
    controls.add(both);
    return both;
  }
}
