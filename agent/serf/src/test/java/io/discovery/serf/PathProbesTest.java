package io.discovery.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.fixtures.Await;
import io.discovery.gossip.Member.Status;
import io.discovery.gossip.Output;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The probe of one member on request, with real sockets. */
class PathProbesTest {
  private static List<Boolean> probe(Gossip from, String node) throws Exception {
    Output.Event.PathsProbed result = Await.result(from.probePaths(node));
    return List.of(result.sent(), result.packet(), result.stream());
  }

  @Test
  void onlyAMemberIsProbedAndOnlyARunningOneAnswers(@TempDir Path directory) throws Exception {
    try (Pool pool = new Pool(directory)) {
      Gossip one = pool.start(1);
      Gossip two = pool.start(2);
      assertEquals(List.of(false, false, false), probe(one, "m2"));
      assertEquals(List.of(false, false, false), probe(one, pool.address(2)));
      Await.result(one.join(pool.address(2)));
      Await.until("m2 is alive", () -> Pool.seenBy(one).get("m2") == Status.ALIVE);
      assertEquals(List.of(true, true, true), probe(one, "m2"));
      two.close();
      assertEquals(List.of(true, false, false), probe(one, "m2"));
    }
  }
}
