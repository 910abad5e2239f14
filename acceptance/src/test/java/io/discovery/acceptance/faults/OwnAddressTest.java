package io.discovery.acceptance.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Agents without a fixed {@code bind_addr}, on hosts with several addresses that change. */
class OwnAddressTest extends Scenario {
  private static final int SERVER = 1;
  private static final int CLIENT = 2;
  private static final int WITH_TEMPLATE = 3;
  private static final String AS_SERVER = "server = true, bootstrap_expect = 1";

  private final Path directory = Distribution.directory("own-address");
  private final List<Agent> agents = new ArrayList<>();
  private Namespaces network;

  @BeforeAll
  void createMachines() {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "the machines are network namespaces");
    network = closeAtEnd(new Namespaces(5));
  }

  @Test
  @Order(1)
  @Prerequisite
  void agentsTakeTheAddressThatLeadsToTheServers() throws IOException {
    addInterface(SERVER, "docker0", "172.17.0.1/16");
    addInterface(CLIENT, "uplink", "192.168.1.2/24");
    ip(CLIENT, "route add default dev uplink");
    String join = "retry_join = ['10.0.0.1']";
    start(SERVER, AS_SERVER);
    start(CLIENT, join);
    start(WITH_TEMPLATE, join + ", bind_addr = '{{ GetPrivateIP }}'");
    awaitAnswer(CLIENT, "A", "10.0.0.1", "10.0.0.2", "10.0.0.3");
    agent(CLIENT).command("reload").check();
  }

  @Test
  @Order(2)
  @Prerequisite
  void aRestartKeepsTheAddressAlthoughAnotherLeadsToTheServers() throws IOException {
    Path stored = directory.resolve("m" + CLIENT).resolve("data/address");
    Eventually.awaitTrue("the address is stored", () -> Files.size(stored) > 0);
    agent(CLIENT).kill();
    ip(CLIENT, "address add 10.0.0.99/24 dev eth0");
    ip(CLIENT, "route add 10.0.0.1 dev eth0 src 10.0.0.99");
    Agent restarted = agent(CLIENT).start().ready();
    assertEquals(
        "10.0.0.2", restarted.http().get("/v1/agent/self").json().get("Member").get("Addr").text());
  }

  @Test
  @Order(3)
  @Prerequisite
  void clientAgentsFollowANewLease() {
    renumber(CLIENT, "10.0.0.22/24");
    renumber(WITH_TEMPLATE, "10.0.0.23/24");
    awaitAnswer(CLIENT, "A", "10.0.0.1", "10.0.0.22", "10.0.0.23");
  }

  @Test
  @Order(4)
  void aServerFollowsANewLease() {
    renumber(SERVER, "10.0.0.21/24");
    awaitAnswer(CLIENT, "A", "10.0.0.21", "10.0.0.22", "10.0.0.23");
  }

  @Test
  @Order(5)
  void hostsWithOnlyIpv6FormACluster() throws IOException {
    Assumptions.assumeTrue(Files.exists(Path.of("/proc/net/if_inet6")), "the kernel has IPv6");
    renumber(4, "fd00::4/64 nodad");
    renumber(5, "fd00::5/64 nodad");
    // The kernel prefers this virtual IP as the source, and the server does not trust it.
    ip(5, "address add fd00::6/128 dev eth0 nodad");
    addInterface(5, "docker0", "172.17.0.1/16");
    start(4, AS_SERVER);
    start(5, "retry_join = ['fd00::4']");
    awaitAnswer(5, "AAAA", "fd00::4", "fd00::5");
    // Gossip would fall back to TCP, so the answer does not show where UDP listens.
    String udp = Command.of("ss", "-N", network.name(5), "-Hlnu", "src [fd00::5]:8301").run().out();
    assertEquals(1, udp.lines().count(), udp);
  }

  private void start(int slot, String keys) throws IOException {
    Path machine = Files.createDirectories(directory.resolve("m" + slot));
    int http = Ports.free();
    int dns = Ports.free();
    String configuration =
        """
        %s
        node_name = 'm%d', data_dir = 'data', ports { http = %d, dns = %d }
        access { trusted_addresses = ['10.0.0.0/24', 'fd00::5'] }
        service { name = 'web', port = 80 }
        """
            .formatted(keys, slot, http, dns);
    Path file = Files.writeString(machine.resolve("agent.hcl"), configuration.replace('\'', '"'));
    network.open(slot, http, dns);
    Agent agent = Agent.of(network.distribution(slot), machine, http, dns, "-config-file=" + file);
    closeAtEnd(agent::kill);
    agents.add(agent);
  }

  private Agent agent(int slot) {
    return agents.get(slot - 1);
  }

  private void awaitAnswer(int slot, String type, String... addresses) {
    Eventually.awaitEqual(
        List.of(addresses),
        () ->
            agent(slot)
                .dig()
                .full("web.service.discovery.", type, "+tcp", "+short")
                .lines()
                .sorted()
                .toList());
  }

  private void addInterface(int slot, String name, String address) {
    ip(slot, "link add " + name + " up type veth peer name other-end");
    ip(slot, "link set other-end up");
    ip(slot, "address add " + address + " dev " + name);
  }

  private void renumber(int slot, String address) {
    ip(slot, "-4 address flush dev eth0");
    ip(slot, "address add " + address + " dev eth0");
  }

  private void ip(int slot, String arguments) {
    Command.of(("ip -n " + network.name(slot) + " " + arguments).split(" ", -1)).check();
  }
}
