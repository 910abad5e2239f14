package io.discovery.raft.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.Input;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Persist;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;

/** A log in real files with its thread, which records all answers. */
final class TestLog {
  static final ServerIdentity IDENTITY = new ServerIdentity(new UUID(1, 2), new UUID(3, 4));
  private static final long TERM = 1;

  final Queue<Input> answers = new ArrayDeque<>();
  final Queue<Throwable> fatal = new ArrayDeque<>();
  final List<byte[]> restored = new ArrayList<>();
  final LogWriter writer;

  TestLog(Disk disk) throws IOException {
    writer =
        new LogWriter(
            LogStore.open(disk, IDENTITY),
            snapshot -> restored.add(snapshot.open().readAllBytes()),
            answers::add,
            fatal::add,
            () -> {});
  }

  static Entry entry(long index, int bytes) {
    byte[] payload = new byte[bytes];
    payload[0] = (byte) index;
    return new Entry(Entry.Kind.COMMAND, TERM, index, payload);
  }

  /** Requests that one more entry be made durable. */
  void persist(long index, int bytes) {
    HardState state = index == 1 ? new HardState(TERM, null, false) : null;
    writer.persist(new Persist(TERM, index, state, List.of(entry(index, bytes))));
  }

  Input answer() {
    while (answers.isEmpty() && writer.step()) {
      assertEquals(List.of(), List.copyOf(fatal));
    }
    return answers.remove();
  }

  /** Makes all steps that are due. */
  void finish() {
    while (writer.step()) {
      assertFalse(writer.isClosed());
    }
  }

  void expect(Input expected) {
    assertEquals(expected, answer());
  }

  void close() {
    writer.close();
    finish();
    assertTrue(writer.isClosed());
    assertEquals(List.of(), List.copyOf(fatal));
  }
}
