package io.discovery.server.replica;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.raft.Message;
import io.discovery.raft.Status;
import io.discovery.raft.Timing;
import io.discovery.raft.log.DataDirectory;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.server.consensus.Consensus;
import io.discovery.server.consensus.InitialState;
import io.discovery.server.consensus.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The timestamps of one of two voters. The test sends the messages of the other one. */
@Timeout(120)
class ClusterTimeTest {
  private static final UUID SELF = new UUID(0, 1);
  private static final UUID PEER = new UUID(0, 2);
  private static final Command PUT = new Command.KvPut("k", new byte[1], 0, OptionalLong.empty());

  private final BlockingQueue<Message> sent = new LinkedBlockingQueue<>();

  private final Transport transport =
      new Transport() {
        @Override
        public void send(List<Message> messages) {
          sent.addAll(messages);
        }

        @Override
        public void statusChanged(Status status) {
          // There is no connection to change.
        }
      };

  @Test
  void aNewLeaderContinuesFromAStampThatItHadNotAppliedAtItsElection(@TempDir Path directory)
      throws IOException, InterruptedException {
    try (ReplicatedCatalog catalog = TestCatalogs.alone(_ -> "", Applier.STANDARD)) {
      Consensus<Command.Result> log = open(catalog, directory);
      List<Entry> entries = List.of(stamped(1, 1_000), stamped(2, 1_001));
      log.received(new Message.Append(PEER, SELF, 1, 0, 0, entries, 1));
      Message next = awaitElection(log);
      // An election timeout has passed since the first stamp was applied.
      long elected = System.nanoTime();
      CompletableFuture<CatalogAccess.Applied> write = catalog.submit(PUT).toCompletableFuture();
      while (!write.isDone()) {
        answer(log, next);
        next = sent.take();
      }
      var _ = write.join();
      long passed = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - elected);
      long advanced = catalog.published().snapshot().clusterTime() - 1_001;
      assertTrue(advanced > 0 && advanced <= passed + 1, advanced + " ms in " + passed + " ms");
    }
  }

  /** Its log names one voter, which is the other server. So it is not the sole voter. */
  @Test
  void aRestartedServerThatLeadsToCommitItsRemovalDoesNotStampByItsWallClock(
      @TempDir Path directory) throws IOException, InterruptedException {
    try (ReplicatedCatalog catalog = TestCatalogs.alone(_ -> "", Applier.STANDARD)) {
      Entry removal =
          new Entry(Entry.Kind.CONFIGURATION, 1, 2, Configuration.of(List.of(PEER)).encode());
      List<Entry> entries = List.of(stamped(1, 1_000), removal);
      open(catalog, directory).received(new Message.Append(PEER, SELF, 1, 0, 0, entries, 0));
      assertInstanceOf(Message.Appended.class, sent.take());
    }
    try (ReplicatedCatalog catalog = TestCatalogs.alone(_ -> "", Applier.STANDARD)) {
      Consensus<Command.Result> log = open(catalog, directory);
      Message next = awaitElection(log);
      var _ = catalog.submit(PUT);
      while (!(next instanceof Message.TimeoutNow)) {
        answer(log, next);
        next = sent.take();
        if (next instanceof Message.Append append) {
          assertTrue(append.entries().stream().noneMatch(e -> e.kind() == Entry.Kind.COMMAND));
        }
      }
    }
  }

  /** Returns the first Append of the new leader. */
  private Message awaitElection(Consensus<Command.Result> log) throws InterruptedException {
    Message next = sent.take();
    while (!(next instanceof Message.Append)) {
      answer(log, next);
      next = sent.take();
    }
    return next;
  }

  private Consensus<Command.Result> open(ReplicatedCatalog catalog, Path directory)
      throws IOException {
    InitialState initial =
        new InitialState(
            new ServerIdentity(SELF, new UUID(0, 3)),
            _ -> Configuration.of(List.of(SELF, PEER)),
            Timing.DEFAULT,
            0);
    return catalog.start(machine ->
        Consensus.open(
            DataDirectory.take(directory),
            initial,
            machine,
            transport,
            why -> fail("stopped: " + why)));
  }

  private static Entry stamped(long index, long stamp) {
    return new Entry(Entry.Kind.COMMAND, 1, index, CommandCodec.encode(stamp, PUT));
  }

  /** Grants every vote and acknowledges every entry. */
  private static void answer(Consensus<Command.Result> log, Message message) {
    long term = message.term();
    switch (message) {
      case Message.PreVote _ ->
          log.received(new Message.PreVoteReply(PEER, SELF, term, true, false, false));
      case Message.Vote _ ->
          log.received(new Message.VoteReply(PEER, SELF, term, true, false, false));
      case Message.Append m ->
          log.received(new Message.Appended(PEER, SELF, term, m.prevIndex() + m.entries().size()));
      case Message.Heartbeat m ->
          log.received(new Message.HeartbeatReply(PEER, SELF, term, m.round(), 0));
      default -> {}
    }
  }
}
