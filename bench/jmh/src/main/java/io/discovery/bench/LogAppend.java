package io.discovery.bench;

import io.discovery.raft.Input;
import io.discovery.raft.log.FileDisk;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.log.LogWriter;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Persist;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * The log's writer on a real disk, below the working directory, for writers that each wait for
 * their answer before they write again. An operation is one acknowledged write of 300 bytes.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class LogAppend {
  private static final byte[] PAYLOAD = new byte[300];

  /** Counters of writes and syncs. */
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class Syncs {
    /** Acknowledged writes. */
    public long writes;

    /** Syncs of the log. */
    public long syncs;

    /** Syncs for each acknowledged write. */
    public double syncsPerWrite() {
      return writes == 0 ? 0 : (double) syncs / writes;
    }
  }

  /** Number of concurrent writers. */
  @Param({"1", "32", "128"})
  public int writers;

  private final Object lock = new Object();
  private final Deque<Long> durable = new ArrayDeque<>();
  private Path directory = Path.of("");
  private LogWriter writer;
  private Loop loop;
  private CountingDisk disk;
  private long asked;
  private long acknowledged;
  private long upTo;
  private long counted;

  /** Creates the log. */
  @Setup(Level.Trial)
  public void open() throws IOException {
    directory = Files.createTempDirectory(Path.of("").toAbsolutePath(), "log-append-");
    disk = new CountingDisk(FileDisk.at(directory.resolve("raft")));
    LogStore store = LogStore.open(disk, new ServerIdentity(UUID.randomUUID(), UUID.randomUUID()));
    store.takeRestored();
    loop = Scheduler.SYSTEM.loop("raft-log", this::write);
    writer = new LogWriter(store, _ -> {}, this::answered, System.err::println, loop::wake);
    writer.persist(new Persist(1, 0, new HardState(1, null, false), List.of()));
    counted = disk.syncs();
  }

  private Duration write() {
    boolean more = writer.step();
    if (writer.isClosed()) {
      loop.close();
    }
    return more ? Duration.ZERO : Loop.UNTIL_WOKEN;
  }

  private void answered(Input input) {
    if (input instanceof Input.Persisted done) {
      synchronized (lock) {
        durable.add(done.index());
        lock.notifyAll();
      }
    }
  }

  /** Deletes the log. */
  @TearDown(Level.Trial)
  public void close() throws Exception {
    writer.close();
    loop.awaitEnd(Duration.ofSeconds(5));
    List<Path> files;
    try (Stream<Path> all = Files.walk(directory)) {
      files = all.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path each : files) {
      Files.delete(each);
    }
  }

  /** Starts the next write of each acknowledged writer and waits for an acknowledgement. */
  @Benchmark
  public long acknowledged(Syncs counters) throws InterruptedException {
    while (asked - acknowledged < writers) {
      asked++;
      Entry entry = new Entry(Entry.Kind.COMMAND, 1, asked, PAYLOAD);
      writer.persist(new Persist(1, asked, null, new ArrayList<>(List.of(entry))));
    }
    while (upTo <= acknowledged) {
      upTo = Math.max(upTo, next());
    }
    acknowledged++;
    counters.writes++;
    long now = disk.syncs();
    counters.syncs += now - counted;
    counted = now;
    return acknowledged;
  }

  private long next() throws InterruptedException {
    synchronized (lock) {
      while (durable.isEmpty()) {
        lock.wait();
      }
      return durable.remove();
    }
  }
}
