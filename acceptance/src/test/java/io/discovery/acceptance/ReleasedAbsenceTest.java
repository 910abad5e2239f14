package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * This version opens the absent instances, Puppet's runs and the refused configuration of 0.5.0.
 * The silence and the lookup in that log expire by the wall clock, so they are only applied.
 */
@Tag("main-job")
class ReleasedAbsenceTest {
  private static final String UNPACK =
      """
      tar -C "$0" -xzf src/test/resources/released/server-0.5.0.tar.gz
      cd "$0"
      sed -i "s|/mnt/released/s/conf.d|$0/conf.d|" data/last-good-configuration.jsonl
      ln -sf "$0/data/last-good-configuration.jsonl" state/
      """;

  @Test
  void aServerContinuesWithItsLastGoodConfigurationAndRestoresItsSnapshot() throws IOException {
    Path directory = Distribution.directory("released-absence");
    Command.of("sh", "-ec", UNPACK, directory.toString()).check();
    int http = Ports.free();
    int dns = Ports.free();
    String[] arguments = {
      "-server",
      "-bootstrap-expect=1",
      "-node=nodea",
      "-datacenter=home",
      "-bind=127.0.0.1",
      "-config-dir=" + directory.resolve("conf.d"),
      "-http-port=" + http,
      "-dns-port=" + dns,
      "-serf-lan-port=" + Ports.free(),
      "-server-port=" + Ports.free()
    };
    try (Agent agent =
        Agent.ofUnit(directory, directory.resolve("state"), http, dns, arguments).ready()) {
      assertContains(agent.command("info").text(), "in_force = last good", "data_dir moved");
      assertWhole(agent.http());

      agent.http().put("/v1/kv/shop/port", "81").requireSuccess();
      String archive = directory.resolve("saved.snap").toString();
      String address = "-http-addr=127.0.0.1:" + http;
      Distribution.BUILT.command("snapshot", "restore", address, archive).check();
      assertWhole(agent.http());
      assertLacks(agent.logged(), "damaged");
    }
  }

  private static void assertWhole(Http http) throws IOException {
    assertEquals("80", http.get("/v1/kv/shop/port?raw").body());
    Json absent = http.get("/v1/expected/absent").json().get("Instances").where("Node", "nodeb");
    assertEquals(5432, absent.get("Port").number());
    assertEquals("is shut down", absent.get("Cause").text());
    Json machine = http.get("/v1/fleet/puppet").json().get("Machines").where("Node", "nodea");
    assertEquals("7184b12", machine.get("Version").text());
  }
}
