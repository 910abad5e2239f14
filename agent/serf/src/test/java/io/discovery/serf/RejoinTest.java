package io.discovery.serf;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent whose servers are rebuilt at other addresses. */
class RejoinTest {
  private static Pool.Options server(String id) {
    return new Pool.Options().tags(Tags.server("home", id, "1", 8300, 1, false));
  }

  @Test
  void itJoinsAgainAlthoughOtherClientAgentsAreAlive(@TempDir Path directory) throws IOException {
    try (Pool pool = new Pool(directory)) {
      Gossip old = pool.start(1, server("old"));
      for (int number : List.of(3, 4)) {
        Gossip client =
            pool.start(number, new Pool.Options().retryJoin(pool.address(1), pool.address(2)));
        Pool.await("it has joined", () -> Pool.seenBy(client).containsKey("m1"));
      }
      old.close();
      Gossip rebuilt = pool.start(2, server("new"));
      Pool.await(
          "both are members", () -> Pool.seenBy(rebuilt).keySet().containsAll(List.of("m3", "m4")));
    }
  }
}
