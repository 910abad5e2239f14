package io.discovery.server.consensus;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.discovery.fixtures.Await;
import io.discovery.raft.Message;
import io.discovery.raft.Outcome;
import io.discovery.raft.ReadConsistency;
import io.discovery.raft.Status;
import io.discovery.raft.Timing;
import io.discovery.raft.log.DataDirectory;
import io.discovery.raft.log.LogCorruption;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.raft.persistent.Configuration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ConsensusTest {
  @TempDir Path directory;

  private static ServerIdentity newIdentity() {
    return new ServerIdentity(UUID.randomUUID(), UUID.randomUUID());
  }

  private Consensus<String> open(WordStateMachine words) throws IOException {
    return SoleServer.open(directory, newIdentity(), words, why -> fail("stopped: " + why));
  }

  private static CompletionStage<ProposalResult<String>> propose(
      Consensus<String> consensus, String word) {
    return consensus.propose(word.getBytes(StandardCharsets.UTF_8));
  }

  private static ProposalResult.Applied<String> applied(
      CompletionStage<ProposalResult<String>> stage) {
    ProposalResult<String> answer = Await.result(stage);
    if (answer instanceof ProposalResult.Applied<String> yes) {
      return yes;
    }
    return fail("not applied: " + answer);
  }

  private static Outcome.Failure failure(CompletionStage<ProposalResult<String>> stage) {
    return switch (Await.result(stage)) {
      case ProposalResult.Applied<String> yes -> fail("applied: " + yes);
      case ProposalResult.Failed<String> no -> no.why();
    };
  }

  @Test
  void aProposalIsPublishedBeforeItIsAnswered() throws IOException {
    WordStateMachine words = new WordStateMachine();
    try (Consensus<String> consensus = open(words)) {
      CompletionStage<String> seen =
          propose(consensus, "hello").thenApply(_ -> String.join(" ", words.publishedWords()));
      assertEquals("hello", Await.result(seen));
      ProposalResult.Applied<String> second = applied(propose(consensus, "world"));
      assertEquals("applied world", second.result());
      assertEquals(words.published.get(second.index()), "world");
      assertTrue(words.status.leads());
      assertEquals(consensus.identity().server(), words.status.leader());
    }
  }

  @Test
  void aRestartRestoresTheState() throws IOException {
    ServerIdentity identity;
    long index;
    try (Consensus<String> consensus = open(new WordStateMachine())) {
      identity = consensus.identity();
      applied(propose(consensus, "one"));
      index = applied(propose(consensus, "two")).index();
    }
    WordStateMachine words = new WordStateMachine();
    try (Consensus<String> consensus = open(words)) {
      assertEquals(
          List.of("one", "two"),
          words.publishedWords(),
          "the entries are applied when open() returns");
      assertEquals(identity, consensus.identity(), "the ids in the directory apply");
      assertTrue(applied(propose(consensus, "three")).index() > index);
    }
  }

  @Test
  void concurrentProposalsShareABatch() throws IOException {
    WordStateMachine words = new WordStateMachine();
    try (Consensus<String> consensus = open(words)) {
      applied(propose(consensus, "first"));
      int before = words.batches.get();
      List<CompletionStage<ProposalResult<String>>> all = new ArrayList<>();
      for (int i = 0; i < 2000; i++) {
        all.add(propose(consensus, "w" + i));
      }
      long last = 0;
      for (CompletionStage<ProposalResult<String>> each : all) {
        long index = applied(each).index();
        assertTrue(index > last, "the entries are in the order of the proposals");
        last = index;
      }
      assertTrue(words.batches.get() - before < 1000, "batches: " + (words.batches.get() - before));
    }
  }

  @Test
  void snapshotsShortenTheLogAndAreRestored() throws IOException {
    WordStateMachine words = new WordStateMachine();
    try (Consensus<String> consensus = open(words)) {
      for (int round = 0; round < 24; round++) {
        CompletionStage<ProposalResult<String>> last = propose(consensus, "round " + round);
        for (int i = 0; i < 2000; i++) {
          last = propose(consensus, "w" + i);
        }
        applied(last);
      }
      int taken = words.snapshots.get();
      assertTrue(taken >= 2 && taken <= 4, "one for each 10,000 to 20,000 entries: " + taken);
    }
    WordStateMachine again = new WordStateMachine();
    try (Consensus<String> _ = open(again)) {
      assertTrue(again.restoredAt > 10_000, "restored at " + again.restoredAt);
      assertEquals(words.published, again.published);
    }
  }

  @Test
  void closeCompletesEarlierProposals() throws IOException {
    WordStateMachine words = new WordStateMachine();
    Consensus<String> consensus = open(words);
    List<CompletionStage<ProposalResult<String>>> all = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      all.add(propose(consensus, "w" + i));
    }
    consensus.close();
    consensus.close();
    all.forEach(ConsensusTest::applied);
    assertEquals(new Outcome.NotLeader(null), failure(propose(consensus, "too late")));
  }

  @Test
  void aDirectoryIsUsedByOneProcessAtATime() throws IOException {
    try (Consensus<String> _ = open(new WordStateMachine())) {
      IOException e = assertThrows(IOException.class, () -> open(new WordStateMachine()));
      assertContains(e.getMessage(), "is in use by");
    }
    open(new WordStateMachine()).close();
  }

  /** The leader has named an index, and stops before it sends the entries. */
  @Test
  void closeEndsAReadOfAFollowerThatIsBehind() throws IOException {
    ServerIdentity identity = newIdentity();
    UUID self = identity.server();
    UUID leader = UUID.randomUUID();
    CompletableFuture<Long> ticket = new CompletableFuture<>();
    Transport transport =
        new Transport() {
          @Override
          public void send(List<Message> messages) {
            for (Message each : messages) {
              if (each instanceof Message.ReadIndex asked) {
                ticket.complete(asked.ticket());
              }
            }
          }

          @Override
          public void statusChanged(Status status) {}
        };
    Timing patient = new Timing(600_000_000_000L, 1_000_000_000L);
    InitialState initial =
        new InitialState(identity, _ -> Configuration.of(List.of(self, leader)), patient, 0);
    Consensus<String> follower =
        Consensus.open(
            DataDirectory.take(directory), initial, new WordStateMachine(), transport, _ -> {});
    follower.received(new Message.Heartbeat(leader, self, 1, 0, 1));
    Await.until("the leader is known", () -> leader.equals(follower.status().leader()));
    var read = follower.read(ReadConsistency.LEASE);
    follower.received(new Message.ReadIndexReply(leader, self, 1, Await.result(ticket), 9));

    follower.close();

    DataDirectory.take(directory).close();
    assertEquals(Optional.of(new Outcome.NotLeader(null)), Await.result(read));
  }

  @Test
  void theMessageAboutACorruptLogNamesTheFile() throws IOException {
    try (Consensus<String> consensus = open(new WordStateMachine())) {
      applied(propose(consensus, "precious"));
      applied(propose(consensus, "second"));
    }
    Path segment;
    try (Stream<Path> files = Files.list(directory.resolve("raft"))) {
      segment = files.filter(f -> f.toString().contains("log-")).findFirst().orElseThrow();
    }
    byte[] bytes = Files.readAllBytes(segment);
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    bytes[text.indexOf("precious")] ^= 1;
    Files.write(segment, bytes);
    IOException e = assertThrows(IOException.class, () -> open(new WordStateMachine()));
    assertInstanceOf(LogCorruption.class, e.getCause());
    assertTrue(String.valueOf(e.getMessage()).contains("raft/" + segment.getFileName()));
    assertTrue(String.valueOf(e.getMessage()).contains(directory.toString()));
  }

  @Test
  void anEntryThatCannotBeAppliedStopsTheServer() throws IOException {
    CompletableFuture<String> stopped = new CompletableFuture<>();
    Consensus<String> consensus =
        SoleServer.open(directory, newIdentity(), new WordStateMachine(), stopped::complete);
    assertInstanceOf(Outcome.Indeterminate.class, failure(propose(consensus, "unknown")));
    assertTrue(Await.result(stopped).contains("a command of a newer version"));
    consensus.close();
    IOException e = assertThrows(IOException.class, () -> open(new WordStateMachine()));
    assertTrue(
        String.valueOf(e.getMessage()).contains("start the version of discovery that wrote it"));
  }

  @Test
  void proposalsBeyondTheLimitAreRefused() throws Exception {
    CountDownLatch blocked = new CountDownLatch(1);
    WordStateMachine slow =
        new WordStateMachine() {
          @Override
          public String apply(long index, long term, byte[] payload) {
            try {
              blocked.await();
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
            return super.apply(index, term, payload);
          }
        };
    try (Consensus<String> consensus = open(slow)) {
      CompletionStage<ProposalResult<String>> first = propose(consensus, "first");
      // However fast the thread takes them, the queue accepts at most twice its limit while the
      // thread is blocked.
      List<CompletableFuture<ProposalResult<String>>> waiting = new ArrayList<>();
      CompletableFuture<ProposalResult<String>> last =
          propose(consensus, "w").toCompletableFuture();
      while (!last.isDone() && waiting.size() <= 4 * RaftInputQueue.MAX_REQUESTS) {
        waiting.add(last);
        last = propose(consensus, "w").toCompletableFuture();
      }
      assertTrue(last.isDone(), "the queue is not limited");
      Outcome.Rejected refused = assertInstanceOf(Outcome.Rejected.class, failure(last));
      assertEquals(Outcome.Reason.BUSY, refused.reason());
      blocked.countDown();
      assertTrue(applied(first).index() > 0);
    } finally {
      blocked.countDown();
    }
  }
}
