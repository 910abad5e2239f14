package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Two of three servers are lost permanently, and an operator recovers the cluster from the third.
 */
class RecoverTest {
  /** Longer timeouts avoid elections on a busy machine; this test is not about elections. */
  private static final int RAFT_MULTIPLIER = 3;

  @Test
  void theClusterIsRecoveredFromOneServerAndTheOthersRejoinAsNewServers() throws Exception {
    try (Servers servers = new Servers("recover", 3, 3).withRaftMultiplier(RAFT_MULTIPLIER)) {
      for (int i = 0; i < 3; i++) {
        servers.start();
      }
      servers.all().forEach(Agent::ready);
      Agent left = servers.all().getFirst();
      long before = write(left, 0, 50);
      refusedWhileItRuns(servers);
      servers.all().forEach(Agent::kill);

      String shown = recover(left, servers.data(0)).requireSuccess().out();
      assertTrue(shown.contains("Nothing was changed"), shown);
      assertTrue(
          shown.contains("50 keys") && shown.contains("1 of 3 servers has a complete"), shown);
      String both = recover(left, servers.data(0), servers.data(1)).requireSuccess().out();
      assertTrue(both.contains("Nothing that was acknowledged is lost"), both);

      String done = recover(left, Path.of("-yes"), servers.data(0)).requireSuccess().out();
      assertTrue(done.contains("raft.before-1"), done);
      left.start().ready();
      assertEquals("v7", left.http().get("/v1/kv/recover/7?raw").requireSuccess().body());
      assertTrue(write(left, 50, 51) > before, "indexes never go back");

      formerServersAreRefused(servers);
      for (int i = 1; i < 3; i++) {
        Files.move(servers.data(i).resolve("raft"), servers.data(i).resolve("mine"));
        Agent fresh = servers.all().get(i).start().ready();
        assertEquals("v7", fresh.http().get("/v1/kv/recover/7?raw").requireSuccess().body());
      }
      Eventually.await(
          "all three vote",
          () -> left.command("operator", "raft", "list-peers").run().requireSuccess().out(),
          listed -> listed.lines().filter(each -> each.contains(" true ")).count() == 3);
    }
  }

  /** The two former servers together would be a majority of the former cluster. */
  private static void formerServersAreRefused(Servers servers) {
    for (int i = 1; i < 3; i++) {
      servers.all().get(i).start();
    }
    for (int i = 1; i < 3; i++) {
      Agent former = servers.all().get(i);
      former.awaitEnd();
      assertNotEquals(0, former.process().exitValue());
      assertTrue(former.logged().contains("was rebuilt as"), former.logged());
      former.start().awaitEnd();
      assertTrue(former.logged().contains("The agent cannot start: cluster"), former.logged());
    }
  }

  private static void refusedWhileItRuns(Servers servers) {
    Command.Finished refused = recover(servers.all().getFirst(), servers.data(0));
    assertEquals(1, refused.status());
    assertTrue(refused.err().contains("is in use by process"), refused.err());
  }

  private static Command.Finished recover(Agent at, Path... arguments) {
    String[] words = new String[arguments.length + 2];
    words[0] = "operator";
    words[1] = "recover";
    for (int i = 0; i < arguments.length; i++) {
      words[i + 2] = arguments[i].toString();
    }
    return at.command(words).run();
  }

  /** Writes the keys and returns the index of the last one. */
  private static long write(Agent at, int from, int to) throws IOException {
    for (int i = from; i < to; i++) {
      assertEquals("true", at.http().put("/v1/kv/recover/" + i, "v" + i).requireSuccess().body());
    }
    return at.http().get("/v1/kv/recover/" + (to - 1)).requireSuccess().index();
  }
}
