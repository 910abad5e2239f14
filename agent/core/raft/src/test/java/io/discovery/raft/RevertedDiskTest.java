package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.raft.persistent.HardState;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that returns with an older state of its disk. */
class RevertedDiskTest extends ServerOfThree {
  private static final HardState RESTRICTED = new HardState(4, null, true);

  @Test
  void aShortLogIsNoticedAtTheFirstHeartbeat() {
    restart(3, 1, 3);
    receive(new Message.Heartbeat(B, A, 3, 9, 1));
    assertEquals(RESTRICTED, Objects.requireNonNull(last.persist()).hardState());
    assertEquals(List.of(), of(Message.HeartbeatReply.class, last));
  }

  @Test
  void entriesThatWereReplacedSinceAreNotApplied() {
    restart(2, 1, 2, 2, 2);
    assertEquals(List.of(), receive(new Message.Heartbeat(B, A, 3, 3, 1)).apply());
    receive(append(B, 3, 3, 3, entry(4, 3)));
    assertEquals(RESTRICTED, Objects.requireNonNull(last.persist()).hardState());
  }

  @Test
  void aLogThatIsMerelyBehindIsRefusedAsUsual() {
    restart(2, 1, 2);
    receive(new Message.Heartbeat(B, A, 3, 0, 1));
    assertEquals(9, one(Message.AppendRefused.class, receive(append(B, 3, 9, 3))).prevIndex());
    assertNull(last.persist());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void anyServerCatchesUp(int size) {
    for (int seed = 0; seed < 60; seed++) {
      Cluster cluster = new Cluster(size, seed);
      write(cluster, 3);
      Server reverted = cluster.server(seed % size);
      Runnable revert = reverted.disk().checkpoint();
      write(cluster, 1 + seed);
      List<Long> written = List.copyOf(reverted.state());
      reverted.crash();
      revert.run();
      reverted.start();
      cluster.until(
          "caught up, seed " + seed,
          () -> reverted.state().equals(written) && !reverted.disk().state().tailCut());
    }
  }

  private static void write(Cluster cluster, int count) {
    for (int i = 0; i < count; i++) {
      var _ = cluster.propose(cluster.elect());
      cluster.run(10 * MILLI);
    }
  }
}
