package io.discovery.catalog.apply;

import io.discovery.catalog.Command;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.codec.SnapshotCodec;
import io.discovery.catalog.codec.StateStream;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.sessions.LockDelays;
import io.discovery.catalog.values.Versioned;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/** Creates the commands that restore a state, for tests. */
public final class RestoreSource {
  public static final String ID = "restore";

  private RestoreSource() {}

  /** All commands of a restore, with parts of at most this many bytes. */
  public static List<Command> commands(Snapshot state, int partBytes) {
    byte[] bytes = bytes(state);
    List<Command> commands = new ArrayList<>(List.of(new Command.RestoreBegin(ID)));
    String digest = PendingRestore.initialDigest(ID);
    for (int from = 0; from < bytes.length; from += partBytes) {
      byte[] part = Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + partBytes));
      digest = PendingRestore.digest(digest, part);
      commands.add(new Command.RestorePart(ID, commands.size() - 1L, part));
    }
    commands.add(new Command.RestoreEnd(ID, commands.size() - 1L, digest));
    return commands;
  }

  public static byte[] bytes(Snapshot state) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    StateStream.encode(state).forEachRemaining(bytes::writeBytes);
    return bytes.toByteArray();
  }

  /** The content of a state without its indexes, times and lock delays. */
  public static List<String> content(Snapshot state) {
    KvStore keys = state.kv();
    for (Versioned<KvEntry> entry : keys.entries().values()) {
      keys = keys.plus(new Versioned<>(entry.value().withLockIndex(0), 1, 1));
    }
    Snapshot plain =
        state
            .withoutRestore()
            .at(1, 1)
            .withFeatureLevel(0)
            .with(ReindexedState.at(1, state.registry()))
            .with(state.queries().restored(1, state.sessions()))
            .with(state.parts().map(each -> each.restored(state, state.at(1, 1), false)))
            .with(state.expected().at(1))
            .with(
                ReindexedState.at(1, keys),
                ReindexedState.at(1, state.sessions()),
                LockDelays.EMPTY)
            .withTermStart(0);
    List<String> records = new ArrayList<>();
    for (Iterator<byte[]> i = SnapshotCodec.records(plain); i.hasNext(); ) {
      records.add(Arrays.toString(i.next()));
    }
    return records;
  }
}
