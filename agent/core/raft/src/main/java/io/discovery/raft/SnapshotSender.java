package io.discovery.raft;

/**
 * The leader's side of snapshot transfers (Raft paper §7): it sends its newest snapshot to
 * followers that lack entries which the log no longer holds. Each follower gets one chunk at a
 * time. So the speed is what the follower can store, and no more than one chunk for each follower
 * is in memory.
 */
final class SnapshotSender {
  private final ServerState server;

  SnapshotSender(ServerState server) {
    this.server = server;
  }

  /** Requests that the next chunk be read, if the follower has answered the one before. */
  void send(Progress to) {
    SnapshotTransfer transfer = to.transfer;
    if (transfer == null) {
      SnapshotPolicy.Stored newest = server.snapshots.newest();
      if (newest == null || newest.index() < server.log.baseIndex()) {
        // The log no longer holds the entries after that snapshot either.
        server.snapshots.need();
        return;
      }
      transfer = new SnapshotTransfer(newest, server.randomId());
      to.transfer = transfer;
    }
    if (transfer.mayRead()) {
      transfer.reading = true;
      server.effects.chunks.add(
          new Output.ChunkWanted(
              to.id,
              transfer.snapshot.index(),
              transfer.offset,
              server.settings.limits().chunkBytes()));
    }
  }

  /** Sends a chunk that was read. */
  void read(Progress to, Input.ChunkRead chunk) {
    SnapshotTransfer transfer = to.transfer;
    if (transfer == null || transfer.snapshot.index() != chunk.index()) {
      return;
    }
    transfer.reading = false;
    if (transfer.offset == chunk.offset()) {
      transfer.sent();
      SnapshotPolicy.Stored snapshot = transfer.snapshot;
      server.send(
          new Message.InstallSnapshot(
              server.self,
              to.id,
              server.term(),
              transfer.ticket,
              snapshot.index(),
              snapshot.term(),
              snapshot.configuration(),
              chunk.offset(),
              chunk.bytes(),
              SnapshotReceiver.crc(chunk.bytes()),
              chunk.last()));
    }
  }

  /** Discards a snapshot that cannot be read; another one is taken. */
  void unreadable(Progress to, Input.ChunkUnreadable chunk) {
    server.snapshots.unreadable(chunk.index());
    if (to.transfer != null && to.transfer.snapshot.index() == chunk.index()) {
      to.transfer = null;
    }
  }

  /** Continues after a follower's answer, which names the next chunk. */
  void stored(Progress to, Message.SnapshotReply m) {
    SnapshotTransfer transfer = to.transfer;
    if (transfer != null && transfer.snapshot.index() == m.index()) {
      transfer.continueAt(m.offset());
    }
  }
}
