package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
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
      servers.formCluster(3);
      Agent left = servers.all().getFirst();
      long before = write(left, 0, 50);
      refusedWhileItRuns(servers);
      servers.all().forEach(Agent::kill);

      String shown = recover(left, servers.data(0)).requireSuccess().out();
      assertContains(shown, "Nothing was changed", "50 keys", "1 of 3 servers has a complete");
      String both = recover(left, servers.data(0), servers.data(1)).requireSuccess().out();
      assertContains(both, "Nothing that was acknowledged is lost");

      String done = recover(left, Path.of("-yes"), servers.data(0)).requireSuccess().out();
      assertContains(done, "raft.before-1");
      left.start().ready();
      assertEquals("v7", left.http().text("/v1/kv/recover/7?raw"));
      assertTrue(write(left, 50, 51) > before, "indexes never go back");

      formerServersAreRefused(servers);
      for (int i = 1; i < 3; i++) {
        Files.move(servers.data(i).resolve("raft"), servers.data(i).resolve("mine"));
        Agent fresh = servers.all().get(i).start().ready();
        assertEquals("v7", fresh.http().text("/v1/kv/recover/7?raw"));
      }
      Eventually.await(
          "all three vote",
          () -> left.command("operator", "raft", "list-peers").text(),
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
      assertContains(former.logged(), "was rebuilt as");
      former.start().awaitEnd();
      assertContains(former.logged(), "The agent cannot start: cluster");
    }
  }

  private static void refusedWhileItRuns(Servers servers) {
    Command.Finished refused = recover(servers.all().getFirst(), servers.data(0));
    assertEquals(1, refused.status());
    assertContains(refused.err(), "is in use by process");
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
