package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.codec.StateStream;
import io.discovery.history.Operation;
import io.discovery.world.RandomSource;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The commands of one restore, which transfer a state in parts. The state is either generated, with
 * random indexes as if another cluster had saved it, or it is an earlier state of this cluster. Its
 * registers get values that no client has written. For the history, a restore is one write to every
 * register at the same time.
 */
final class RestoreScript {
  private static final long MAX_INDEX = 20_000;
  private static final int MIN_PART_BYTES = 300;
  private static final int MAX_PART_BYTES = 3_000;
  private static final int MAX_REGISTRATIONS = 5;

  private final String id;
  private final Map<String, Long> values = new TreeMap<>();
  private final Snapshot saved;
  private final long begin;
  private final List<Command> changes = new ArrayList<>();
  private final int partBytes;

  /**
   * The commands after the first one. They are generated only after the first one was applied,
   * because many restores are refused.
   */
  private final Deque<Command> commands = new ArrayDeque<>();

  private boolean begun;

  /**
   * @param saved the saved state; {@link Snapshot#EMPTY} for a generated one
   * @param fresh returns numbers that no client has written
   * @param registrations returns commands that add other data to the state
   */
  RestoreScript(
      String id,
      Snapshot saved,
      RandomSource random,
      LongSupplier fresh,
      Supplier<Command> registrations) {
    this.id = id;
    this.saved = saved;
    begin = saved.index() + random.between(1, MAX_INDEX);
    for (String key : Registers.KEYS) {
      long value = random.oneIn(3) ? Operation.ABSENT : fresh.getAsLong();
      values.put(key, value);
      if (value != Operation.ABSENT) {
        changes.add(new Command.KvPut(key, Registers.bytes(value), 0, OptionalLong.empty()));
      } else if (saved.kv().get(key).isPresent()) {
        changes.add(new Command.KvDelete(key, OptionalLong.empty()));
      }
    }
    for (int i = random.below(MAX_REGISTRATIONS); i > 0; i--) {
      changes.add(registrations.get());
    }
    partBytes = (int) random.between(MIN_PART_BYTES, MAX_PART_BYTES);
  }

  private Snapshot state() {
    Snapshot state = Apply.skip(saved, begin);
    for (Command each : changes) {
      state = Apply.apply(state, state.index() + 1, 0, each).next();
    }
    return state;
  }

  private static byte[] bytes(Snapshot state) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    StateStream.encode(state).forEachRemaining(bytes::writeBytes);
    return bytes.toByteArray();
  }

  private void divide(byte[] state) {
    String digest = PendingRestore.initialDigest(id);
    long parts = 0;
    for (int from = 0; from < state.length; from += partBytes) {
      byte[] part = Arrays.copyOfRange(state, from, Math.min(state.length, from + partBytes));
      digest = PendingRestore.digest(digest, part);
      commands.add(new Command.RestorePart(id, parts++, part));
    }
    commands.add(new Command.RestoreEnd(id, parts, digest));
  }

  /** The next command; the last one replaces the state. */
  Command next() {
    if (!begun) {
      begun = true;
      return new Command.RestoreBegin(id);
    }
    if (commands.isEmpty()) {
      divide(bytes(state()));
    }
    return commands.remove();
  }

  /** Whether only the last command is left. */
  boolean isAtItsEnd() {
    return commands.size() == 1;
  }

  /** The value of each register after the restore, or {@link Operation#ABSENT}. */
  Map<String, Long> values() {
    return values;
  }
}
