package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code operator raft transfer-leader} succeeds only if the named server leads afterwards. */
class TransferLeaderTest {
  private static Command transfer(Agent at, Agent to) throws IOException {
    return at.command("operator", "raft", "transfer-leader", "-id=" + to.id());
  }

  @Test
  void aTransferToADeadServerFails() throws IOException {
    try (Servers servers = new Servers("transfer", 3, 3).withRaftMultiplier(3)) {
      List<Agent> followers =
          new ArrayList<>(List.of(servers.start(), servers.start(), servers.start()));
      followers.forEach(Agent::ready);
      Agent leader = servers.leader();
      followers.remove(leader);
      Command toDead = transfer(leader, followers.getFirst());
      followers.getFirst().kill();
      Command.Finished refused =
          Eventually.await(
              "a leader answers", toDead::run, each -> !each.err().contains("No cluster"));
      assertEquals(1, refused.status(), refused.output());
      assertContains(refused.err(), "has not become the leader");

      Agent alive = followers.getLast();
      Eventually.awaitTrue(
          "a transfer to the other one succeeds, and it leads at once",
          () -> transfer(leader, alive).run().status() == 0 && servers.leader().equals(alive));
    }
  }
}
