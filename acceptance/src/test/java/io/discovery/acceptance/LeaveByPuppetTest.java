package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The command with which {@code ensure => absent} of the Puppet class takes an agent out of its
 * cluster. The agents run without systemd, so a script answers for {@code systemctl show}.
 */
class LeaveByPuppetTest {
  /** A server that has been silent for three seconds or more; the leader waits for two. */
  private static final Pattern SILENT =
      Pattern.compile("\"LastContact\":\"(\\d+m\\d|[3-9]|\\d\\d)[.\\d]*s");

  private final Path home = Distribution.directory("leave-by-puppet");

  private Command.Finished leave(String script, long unitPid, String status) {
    return Command.of("sh", home.resolve(script).toString())
        .with("PATH", home + ":" + System.getenv("PATH"))
        .with("MainPID", Long.toString(unitPid))
        .with("StatusText", status)
        .run();
  }

  private void writeScripts(List<Agent> agents) throws IOException {
    Path systemctl = home.resolve("systemctl");
    Files.writeString(systemctl, "#!/bin/sh\nprintenv \"${4#--property=}\"\n");
    assertTrue(systemctl.toFile().setExecutable(true));
    StringBuilder manifest = new StringBuilder();
    for (int i = 0; i < agents.size(); i++) {
      manifest.append(
          "file { '%s/%d': content => discovery::leave('%s', 'discovery', { ports => { http => %d } }) }\n"
              .formatted(home, i, Distribution.BUILT.launcher(), agents.get(i).httpPort()));
    }
    assertTrue(new Puppet(home.resolve("puppet")).apply(manifest.toString()));
  }

  @Test
  void aServerLeavesOnlyIfItIsTheAgentOfTheUnitAndTheOthersKeepTheirQuorum() throws IOException {
    try (Servers servers = new Servers("leave-by-puppet-servers", 3, 3).withRaftMultiplier(3)) {
      List<Agent> all = List.of(servers.start(), servers.start(), servers.start());
      all.forEach(Agent::ready);
      writeScripts(all);
      Agent leader = servers.leader();
      String ofLeader = Integer.toString(all.indexOf(leader));
      long pid = leader.process().pid();

      // Another program answers at the address, as Consul does during a migration.
      Command.Finished foreign = leave(ofLeader, pid + 1, "server");
      assertEquals(1, foreign.status());
      assertContains(foreign.output(), "cannot leave its cluster");
      assertEquals("", leave(ofLeader, pid + 1, "client").requireSuccess().output());

      List<Agent> followers = all.stream().filter(each -> !each.equals(leader)).toList();
      Agent stopped = followers.getFirst();
      stopped.kill();
      Eventually.awaitTrue(
          "the leader misses a server",
          () -> SILENT.matcher(leader.http().get("/v1/operator/autopilot/health").body()).find());
      Command.Finished refused = leave(ofLeader, pid, "server");
      assertEquals(1, refused.status());
      assertContains(refused.output(), "would stop the cluster");

      stopped.start().ready();
      Agent leaving = followers.getLast();
      String script = Integer.toString(all.indexOf(leaving));
      Eventually.awaitTrue(
          "the server may leave",
          () -> leave(script, leaving.process().pid(), "server").status() == 0);
      leaving.awaitEnd();
      String peers = leader.http().get("/v1/status/peers").body();
      assertEquals(2, peers.split(",", -1).length, peers);
    }
  }
}
