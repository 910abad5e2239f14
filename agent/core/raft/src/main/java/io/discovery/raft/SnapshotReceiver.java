package io.discovery.raft;

import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A follower's side of a snapshot transfer (Raft paper §7). The leader sends its state in chunks,
 * in place of entries that it no longer holds. After lost messages and pauses the transfer
 * continues where it stopped. Under another leader, with another copy, or after a restart it starts
 * again, because two copies of the same state may differ in their bytes.
 */
final class SnapshotReceiver {
  /** A snapshot as one leader sends it. */
  private record Offer(UUID leader, long term, long ticket, SnapshotPolicy.Stored snapshot) {}

  private final ServerState server;
  private @Nullable Offer offer;

  /** Bytes that are stored. */
  private long stored;

  /** Bytes that were requested to be stored. */
  private long requested;

  private boolean lastRequested;

  SnapshotReceiver(ServerState server) {
    this.server = server;
  }

  /**
   * Whether the last chunk is being stored. Until it is, nothing else is requested to be made
   * durable, and so nothing is acknowledged: the snapshot is about to replace the log.
   */
  boolean isFinishing() {
    return lastRequested;
  }

  /** Handles a chunk from the leader. */
  void received(Message.InstallSnapshot m) {
    if (m.index() <= server.commitIndex) {
      // Committed entries are the same on all servers; the leader continues after them.
      AppendHandler.acknowledge(server, m.from(), server.commitIndex);
      return;
    }
    SnapshotPolicy.Stored snapshot =
        new SnapshotPolicy.Stored(m.index(), m.snapshotTerm(), m.configuration());
    Offer now = new Offer(m.from(), m.term(), m.ticket(), snapshot);
    if (!now.equals(offer)) {
      if (m.offset() > 0) {
        reply(m.from(), m.index(), 0);
        return;
      }
      begin(now);
      // No entry may have a later term than the durable hard state.
      server.durable.requestTerm();
    }
    if (stored == requested && m.offset() == stored && crc(m.bytes()) == m.crc32c()) {
      requested += m.bytes().length;
      lastRequested = m.last();
      server.effects.store =
          new Output.ChunkToStore(
              m.index(), m.snapshotTerm(), m.configuration(), m.offset(), m.bytes(), m.last());
    } else if (stored == requested) {
      reply(m.from(), m.index(), stored);
    }
    // Otherwise the answer is sent once the chunk being written is stored.
  }

  private void begin(@Nullable Offer next) {
    offer = next;
    stored = 0;
    requested = 0;
    lastRequested = false;
  }

  static int crc(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, bytes.length);
    return (int) crc.getValue();
  }

  /** Handles a chunk that is stored. */
  void stored(Input.ChunkStored done) {
    Offer current = offer;
    if (current == null
        || current.snapshot().index() != done.index()
        || done.offset() != requested) {
      return;
    }
    SnapshotPolicy.Stored snapshot = current.snapshot();
    stored = done.offset();
    boolean fromLeader = current.leader().equals(server.leader) && current.term() == server.term();
    if (lastRequested) {
      begin(null);
      boolean keep =
          server.rules.mayKeepAfterSnapshot(server.log.term(snapshot.index()), snapshot.term());
      server.installSnapshot(snapshot, done.offset(), keep);
      if (fromLeader) {
        AppendHandler.acknowledge(server, current.leader(), snapshot.index());
      }
    } else if (fromLeader) {
      reply(current.leader(), snapshot.index(), stored);
    }
  }

  /** The stored chunks are gone: the leader starts again after its next message. */
  void notStored(Input.ChunkNotStored failed) {
    if (offer != null && offer.snapshot().index() == failed.index()) {
      begin(null);
    }
  }

  private void reply(UUID leader, long index, long offset) {
    server.send(new Message.SnapshotReply(server.self, leader, server.term(), index, offset));
  }
}
