package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The timeline on the disks of three servers. With ACLs, which their exchange must pass. */
@Tag("release")
class TimelineStorageTest {
  private static final String TOKEN = "5b0c7a52-9d0e-4c47-8a54-0f6f3c1d2e77";

  /** Together more than a log keeps, so that a new server cannot replay the first entries. */
  private static final int LARGE_WRITES = 70;

  private static final String LARGE_VALUE = "x".repeat(500_000);

  @Test
  void anEventOutlastsAKillAndTheReplacementOfAllServers() throws IOException {
    String acl =
        """
        "acl": {"enabled": true, "default_policy": "deny", "tokens": {"initial_management": "%s"}}
        """
            .formatted(TOKEN);
    try (Servers servers = new Servers("timeline-storage", 3, 3, _ -> acl)) {
      List<Agent> all = List.of(servers.start(), servers.start(), servers.start());
      Agent first = all.getFirst();
      write(first, "release?cas=0", "1");
      List<String> times = awaitTimes(first);
      assertEquals(1, times.size());

      all.forEach(Agent::kill);
      all.forEach(Agent::start);
      for (int i = 0; i < LARGE_WRITES; i++) {
        write(first, "large", i + LARGE_VALUE);
      }
      assertEquals(times, awaitTimes(first));

      for (int slot = 0; slot < all.size(); slot++) {
        Agent replaced = all.get(slot);
        replaced.kill();
        servers.wipe(slot);
        assertEquals(times, awaitTimes(replaced.start()));
        awaitVote(replaced);
      }
    }
  }

  private static Http http(Agent agent) {
    return agent.http().withToken(TOKEN);
  }

  private static void write(Agent agent, String key, String value) {
    Eventually.awaitTrue(
        "it writes", () -> http(agent).put("/v1/kv/" + key, value).status() == 200);
  }

  private static Json get(Agent agent, String path) {
    return Eventually.await(path, () -> http(agent).get(path), reply -> reply.status() == 200)
        .json();
  }

  private static List<String> awaitTimes(Agent agent) {
    return Eventually.await(
            "the write is in the timeline",
            () -> get(agent, "/v1/timeline?key=release").get("Events").elements(),
            events -> !events.isEmpty())
        .stream()
        .map(each -> each.get("Time").text() + " x" + each.get("Count").number())
        .toList();
  }

  private static void awaitVote(Agent agent) {
    String id = get(agent, "/v1/agent/self").get("Config").get("NodeID").text();
    Eventually.await(
        id + " is one of three voters",
        () ->
            get(agent, "/v1/operator/raft/configuration").get("Servers").elements().stream()
                .filter(each -> Boolean.TRUE.equals(each.get("Voter").value()))
                .map(each -> each.get("ID").text())
                .toList(),
        voters -> voters.size() == 3 && voters.contains(id));
  }
}
