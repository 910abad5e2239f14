package io.discovery.raft;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Persist;
import io.discovery.raft.persistent.RestoredState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The durable state of a {@link Server}: hard state, a snapshot, and the log after it. */
final class MemoryDisk {
  /** A snapshot of the commands applied up to an entry. */
  record Image(long index, long term, Configuration configuration, List<Long> commands) {
    byte[] bytes() {
      ByteBuffer bytes = ByteBuffer.allocate(commands.size() * Long.BYTES);
      commands.forEach(bytes::putLong);
      return bytes.array();
    }

    static List<Long> commands(byte[] bytes) {
      List<Long> commands = new ArrayList<>();
      ByteBuffer in = ByteBuffer.wrap(bytes);
      while (in.hasRemaining()) {
        commands.add(in.getLong());
      }
      return commands;
    }
  }

  private static final Image NOTHING = new Image(0, 0, Configuration.NONE, List.of());

  private final List<Entry> entries = new ArrayList<>();
  private HardState state = HardState.INITIAL;
  private Image image = NOTHING;
  private byte[] receiving = {};

  /** The log is held after this index. */
  private long base;

  /** Returns what reverts this disk to its present content. */
  Runnable checkpoint() {
    RestoredState saved = restored();
    List<Entry> log = List.copyOf(saved.entries());
    Image savedImage = image;
    return () -> {
      state = saved.hardState();
      image = savedImage;
      base = savedImage.index();
      entries.clear();
      entries.addAll(log);
    };
  }

  HardState state() {
    return state;
  }

  Image image() {
    return image;
  }

  long lastIndex() {
    return base + entries.size();
  }

  /** The entry; null if it is only in the snapshot or does not exist. */
  @Nullable Entry find(long index) {
    return index <= base || index > lastIndex() ? null : entries.get((int) (index - base - 1));
  }

  RestoredState restored() {
    int from = (int) (image.index() - base);
    return new RestoredState(
        state,
        image.index(),
        image.term(),
        (long) image.commands().size() * Long.BYTES,
        image.configuration(),
        entries.subList(from, entries.size()));
  }

  void write(Persist persist) {
    HardState changed = persist.hardState();
    if (changed != null) {
      check(changed.term() >= state.term(), "the term decreases");
      check(
          changed.term() > state.term()
              || state.votedFor() == null
              || Objects.equals(state.votedFor(), changed.votedFor()),
          "a vote is changed");
      state = changed;
    }
    if (!persist.entries().isEmpty()) {
      long first = persist.entries().getFirst().index();
      check(first <= lastIndex() + 1, "a gap in the log");
      check(first > image.index(), "an entry in the snapshot is written again");
      while (lastIndex() >= first) {
        entries.removeLast();
      }
      entries.addAll(persist.entries());
    }
  }

  /** Cuts the end of the log, as the recovery of a torn tail does. */
  boolean tearTail(int max) {
    int removed = (int) Math.min(max, lastIndex() - image.index());
    if (removed == 0) {
      return false;
    }
    state = new HardState(state.term() + 1, null, true);
    for (int i = 0; i < removed; i++) {
      entries.removeLast();
    }
    return true;
  }

  void save(Image taken) {
    if (taken.index() > image.index()) {
      image = taken;
      forget(taken.index());
    }
  }

  private void forget(long index) {
    while (base < index && !entries.isEmpty()) {
      entries.removeFirst();
      base++;
    }
  }

  Input read(Output.ChunkWanted wanted) {
    if (image.index() != wanted.index()) {
      return new Input.ChunkUnreadable(wanted.to(), wanted.index());
    }
    byte[] all = image.bytes();
    int end = (int) Math.min(all.length, wanted.offset() + wanted.bytes());
    byte[] bytes = Arrays.copyOfRange(all, (int) wanted.offset(), end);
    return new Input.ChunkRead(
        wanted.to(), wanted.index(), wanted.offset(), bytes, end == all.length);
  }

  Input store(Output.ChunkToStore chunk) {
    check(chunk.offset() == 0 || chunk.offset() == receiving.length, "a gap in a snapshot");
    byte[] before = chunk.offset() == 0 ? new byte[0] : receiving;
    receiving =
        ByteBuffer.allocate(before.length + chunk.bytes().length)
            .put(before)
            .put(chunk.bytes())
            .array();
    if (chunk.last()) {
      install(
          new Image(chunk.index(), chunk.term(), chunk.configuration(), Image.commands(receiving)));
      receiving = new byte[0];
    }
    return new Input.ChunkStored(chunk.index(), chunk.offset() + chunk.bytes().length);
  }

  private void install(Image whole) {
    Entry same = find(whole.index());
    boolean keep = same != null && same.term() == whole.term();
    image = whole;
    if (keep) {
      forget(whole.index());
    } else {
      entries.clear();
      base = whole.index();
    }
  }

  private static void check(boolean holds, String what) {
    if (!holds) {
      throw new AssertionError(what);
    }
  }
}
