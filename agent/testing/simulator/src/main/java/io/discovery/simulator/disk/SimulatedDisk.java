package io.discovery.simulator.disk;

import io.discovery.raft.log.Disk;
import io.discovery.runtime.StorageFull;
import io.discovery.world.RandomSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A directory in memory that shows all faults that the interface permits. It survives the processes
 * that use it. After a {@link Crash} the machine either continues ({@link #killed}) or loses power
 * ({@link #losePower}).
 */
public final class SimulatedDisk implements Disk {
  /** A flipped bit, which can be flipped back as if the file was restored from a backup. */
  public static final class Flip {
    private final String file;
    private final FileContent content;

    private Flip(String file, FileContent content) {
      this.file = file;
      this.content = content;
    }

    /** The file that contains it. */
    public String file() {
      return file;
    }

    /** Flips the bit back, unless it was truncated or overwritten since. */
    public void undo() {
      content.unflip();
    }
  }

  /** The message of a failed sync. */
  public static final String SYNC_FAILED = "the simulated disk fails a sync";

  /** A change of a file name that is not durable; without content, the name is removed. */
  private record NameChange(String name, @Nullable FileContent content) {}

  private final RandomSource random;
  private final Map<String, FileContent> seen = new TreeMap<>();
  private final Map<String, FileContent> durable = new TreeMap<>();
  private final List<List<NameChange>> pendingNames = new ArrayList<>();
  private final CrashCountdown countdown = new CrashCountdown();
  private long capacity = Long.MAX_VALUE;
  private boolean failNextSync;
  private long syncs;
  private long powerLosses;

  /** Creates an empty disk. */
  public SimulatedDisk(RandomSource random) {
    this.random = random;
  }

  /** Ends the process at an effect, possibly in the middle of it. */
  public CrashCountdown countdown() {
    return countdown;
  }

  /** Limits the free space, bytes; negative if the disk contains more than the limit. */
  public void limitFreeSpace(long bytes) {
    capacity = used() + bytes;
  }

  /** Removes the limit. */
  public void removeSpaceLimit() {
    capacity = Long.MAX_VALUE;
  }

  /** The next sync of a file fails, and the data that it should write stays in memory only. */
  public void failNextSync() {
    failNextSync = true;
  }

  /** Cancels all planned faults; earlier losses remain. */
  public void endFaults() {
    countdown.cancel();
    failNextSync = false;
    removeSpaceLimit();
  }

  /** The number of syncs. */
  public long syncs() {
    return syncs;
  }

  /**
   * The process has ended, but the machine continues: the next process finds everything that was
   * written.
   */
  public void killed() {
    countdown.cancel();
  }

  /**
   * The power is lost, and only a random part of the data that was not synced remains. Returns
   * whether a write was torn.
   */
  public boolean losePower() {
    powerLosses++;
    countdown.cancel();
    keepSomeNames();
    seen.clear();
    seen.putAll(durable);
    boolean torn = false;
    for (FileContent content : seen.values()) {
      torn |= content.losePower(random);
    }
    return torn;
  }

  /** A file system with a journal keeps all changes up to one of them; others keep any subset. */
  private void keepSomeNames() {
    boolean inOrder = random.nextBoolean();
    int upTo = random.below(pendingNames.size() + 1);
    for (int i = 0; i < pendingNames.size(); i++) {
      if (inOrder ? i < upTo : random.nextBoolean()) {
        pendingNames.get(i).forEach(each -> execute(durable, each));
      }
    }
    pendingNames.clear();
  }

  /** A copy of the files as processes read them, in the same boot, without faults. */
  public SimulatedDisk copy(RandomSource another) {
    SimulatedDisk copy = new SimulatedDisk(another);
    seen.forEach((name, content) -> copy.put(name, content.seen.copy()));
    copy.powerLosses = powerLosses;
    return copy;
  }

  /** The content of a file, as processes read it. */
  public byte[] bytes(String file) {
    return file(file).seen.copy();
  }

  /** Adds a durable file. */
  public void put(String name, byte[] bytes) {
    FileContent content = new FileContent();
    content.write(bytes.clone(), 0);
    content.sync();
    seen.put(name, content);
    durable.put(name, content);
  }

  /** Removes a file durably. */
  public void remove(String name) {
    seen.remove(name);
    durable.remove(name);
  }

  /** Flips a bit in a file, which must not be empty. */
  public Flip flip(String file) {
    FileContent content = file(file);
    long bit = random.between(0, (long) content.seen.size() * Byte.SIZE - 1);
    content.flip(bit);
    return new Flip(file, content);
  }

  /**
   * The power is lost, and so is data that the disk had confirmed: the last bytes of a file,
   * although synced, have other values. Another file loses everything that was not synced.
   *
   * @param written the prefix of the file's name; the newest such file is damaged
   * @param forgotten the other file
   * @param header the size of the file's header, which stays intact
   * @param most the largest number of damaged bytes
   * @return the damage; null if the file has nothing but a header
   */
  public @Nullable DamagedTail loseSyncedData(
      String written, String forgotten, int header, int most) {
    FileContent other = seen.get(forgotten);
    if (other != null) {
      other.dropPending();
    }
    var _ = losePower();
    String newest = "";
    for (String name : seen.keySet()) {
      newest = name.startsWith(written) ? name : newest;
    }
    FileContent content = seen.get(newest);
    int end = content == null ? 0 : content.dataEnd();
    if (content == null || end <= header) {
      return null;
    }
    DamagedTail damaged = new DamagedTail(newest, content, content.seen.copy());
    content.overwrite(Math.max(header, end - 1 - random.below(most)), end);
    return damaged;
  }

  /** A file whose last bytes were replaced. */
  public static final class DamagedTail {
    private final String file;
    private final FileContent content;
    private final byte[] before;

    private DamagedTail(String file, FileContent content, byte[] before) {
      this.file = file;
      this.content = content;
      this.before = before;
    }

    /** The name of the file. */
    public String file() {
      return file;
    }

    /** Restores the content, as if from a backup. */
    public void undo() {
      content.put(before);
    }
  }

  private FileContent file(String name) {
    FileContent content = seen.get(name);
    if (content == null) {
      throw new IllegalArgumentException("no file " + name);
    }
    return content;
  }

  private void change(NameChange... changes) {
    countdown.countEffect();
    for (NameChange each : changes) {
      execute(seen, each);
    }
    pendingNames.add(List.of(changes));
  }

  private static void execute(Map<String, FileContent> names, NameChange change) {
    if (change.content() == null) {
      names.remove(change.name());
    } else {
      names.put(change.name(), change.content());
    }
  }

  private long used() {
    long bytes = 0;
    for (FileContent content : seen.values()) {
      bytes += content.seen.size();
    }
    return bytes;
  }

  @Override
  public UUID boot() {
    return new UUID(0, powerLosses);
  }

  @Override
  public List<String> names() {
    return List.copyOf(seen.keySet());
  }

  @Override
  public Handle open(String name) throws IOException {
    FileContent content = seen.get(name);
    if (content == null) {
      throw new IOException("no file " + name);
    }
    return new Open(content);
  }

  @Override
  public Handle create(String name) throws IOException {
    if (capacity != Long.MAX_VALUE && used() >= capacity) {
      throw new StorageFull("the simulated disk is full");
    }
    FileContent content = new FileContent();
    change(new NameChange(name, content));
    return new Open(content);
  }

  @Override
  public void rename(String from, String to) {
    change(new NameChange(to, file(from)), new NameChange(from, null));
  }

  @Override
  public void delete(String name) {
    if (seen.containsKey(name)) {
      change(new NameChange(name, null));
    }
  }

  @Override
  public void syncNames() {
    countdown.countEffect();
    pendingNames.forEach(change -> change.forEach(each -> execute(durable, each)));
    pendingNames.clear();
  }

  private final class Open implements Handle {
    private final FileContent content;

    Open(FileContent content) {
      this.content = content;
    }

    @Override
    public long size() {
      return content.seen.size();
    }

    @Override
    public int read(ByteBuffer into, long position) {
      return content.seen.read(into, position);
    }

    @Override
    public void write(ByteBuffer from, long position) throws IOException {
      int wanted = from.remaining();
      int fits = fits(wanted, position);
      byte[] bytes = new byte[countdown.isLastEffect() ? random.below(fits + 1) : fits];
      from.get(bytes);
      content.write(bytes, position);
      countdown.countEffect();
      if (fits < wanted) {
        throw new StorageFull("the simulated disk is full");
      }
    }

    private int fits(int wanted, long position) {
      long grows = Math.max(0, position + wanted - content.seen.size());
      if (capacity == Long.MAX_VALUE || grows == 0) {
        return wanted;
      }
      long free = Math.max(0, capacity - used());
      return (int) Math.max(0, wanted - Math.max(0, grows - free));
    }

    @Override
    public void truncate(long size) {
      countdown.countEffect();
      content.truncate(size);
    }

    @Override
    public void sync() throws IOException {
      countdown.countEffect();
      syncs++;
      if (failNextSync) {
        failNextSync = false;
        content.dropPending();
        throw new IOException(SYNC_FAILED);
      }
      content.sync();
    }

    @Override
    public void close() {}
  }
}
