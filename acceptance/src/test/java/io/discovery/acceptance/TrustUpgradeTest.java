package io.discovery.acceptance;

import static io.discovery.acceptance.CertifiedMachines.address;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A cluster of 0.6.0 is upgraded under writes, with the keys that its class wrote by default and
 * with {@code tls => 'puppet'}.
 */
@Tag("released-builds")
@Tag("release")
class TrustUpgradeTest {
  private static final String STRICT =
      "'verify_incoming': true, 'verify_server_hostname': true, 'server_certnames': ['m1.lan',"
          + " 'm2.lan', 'm3.lan'],";
  private static final int CLIENT = 4;

  @AutoClose private final CertifiedMachines machines = new CertifiedMachines("trust-upgrade");

  @ParameterizedTest
  @ValueSource(strings = {"", STRICT})
  void nothingIsLostAndEachMachineEndsWithItsOwnNode(String keys) throws IOException {
    for (int i = 1; i <= CLIENT; i++) {
      start(Distribution.released("0.6.0"), i, keys);
    }
    machines.get(CLIENT).ready();
    Eventually.await("web is in DNS", () -> answers(1), List.of(address(CLIENT))::equals);
    try (Load load = new Load(List.of(machines.get(1), machines.get(2), machines.get(3)))) {
      for (int i = 1; i <= CLIENT; i++) {
        // As the unit does for a restart.
        machines.get(i).signal("USR1");
        machines.get(i).awaitEnd();
        Agent upgraded = start(Distribution.BUILT, i, keys).ready();
        int before = load.acknowledged().size();
        int other = i % 3 + 1;
        Eventually.awaitTrue(
            "the servers are healthy, and writes go on",
            () -> {
              assertEquals(List.of(address(CLIENT)), answers(other));
              return upgraded.http().get("/v1/operator/autopilot/health").status() == 200
                  && load.acknowledged().size() > before + 50;
            });
      }
      machines.awaitOneGossipKey(CLIENT);
      load.end();
      assertEquals(List.of(), load.lost(machines.get(1).http()));
    }
    Eventually.awaitText(
        "the upgrade can be undone",
        () -> machines.get(3).command("snapshot", "list").text(),
        "-before-upgrade.snap");
    Agent client = machines.get(CLIENT);
    assertEquals(403, client.http().put("/v1/kv/k", "v").status());
    client.http().put("/v1/agent/service/register", "{\"Name\": \"new\"}").requireSuccess();
    Eventually.awaitTrue(
        "it still changes its own node",
        () -> !machines.get(1).dig().brief("new.service.consul", "A").isEmpty());
    assertEquals(List.of(address(CLIENT)), answers(1));
  }

  private Agent start(Distribution version, int machine, String keys) {
    String role =
        machine == CLIENT
            ? "'services': [{'name': 'web'}]"
            : "'server': true, 'bootstrap_expect': 3, 'performance': {'raft_multiplier': 3}";
    // Only the default allowed a node name that is unrelated to the certname.
    String node = keys.isEmpty() && machine == CLIENT ? "shop" : "m" + machine;
    String joins = "'retry_join': ['%s', '%s'], ".formatted(address(1), address(2));
    return machines.start(version, machine, "m" + machine + ".lan", node, keys + joins + role);
  }

  private List<String> answers(int server) {
    return machines.get(server).dig().brief("web.service.consul", "A");
  }
}
