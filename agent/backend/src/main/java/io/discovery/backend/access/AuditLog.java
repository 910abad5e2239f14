package io.discovery.backend.access;

import io.discovery.acl.AuditedChange;
import io.discovery.acl.Caller;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.os.FileFailure;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import io.discovery.runtime.WarnOnChange;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Appends events to a file as JSON lines, and rotates it. Events are written in batches by another
 * thread, so a slow or full disk delays no request; what cannot be written is counted. Any thread.
 */
public final class AuditLog implements MetricValues.Source, AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.access");

  /** Time for which events are collected, ms. A killed agent loses these. */
  private static final long BATCH_MILLIS = 50;

  /** Memory of the events that wait, bytes: a second of the highest rate of writes. */
  private static final int MAX_PENDING_BYTES = 8 << 20;

  /** Size of an event without its texts, in memory or in the file, bytes. */
  private static final int EVENT_BYTES = 200;

  /** Searches at a time; each may read all files. */
  private static final int MAX_SEARCHES = 2;

  private final Scheduler scheduler;
  private final Semaphore searches = new Semaphore(MAX_SEARCHES);
  private final AccessConfig.@Nullable Audit config;
  private final Path data;
  private final Object writing = new Object();
  private final LongAdder dropped = new LongAdder();
  private List<AuditEvent> pending = new ArrayList<>();
  private int pendingBytes;
  private final WarnOnChange writeFailure = new WarnOnChange(LOG);

  /**
   * Opens nothing before the first event.
   *
   * @param config null: events are discarded
   */
  public AuditLog(Scheduler scheduler, AccessConfig.@Nullable Audit config, Path data) {
    this.scheduler = scheduler;
    this.config = config;
    this.data = data;
  }

  /** Adds an event. */
  public synchronized void add(AuditEvent event) {
    if (config == null) {
      return;
    }
    if (pendingBytes > MAX_PENDING_BYTES) {
      dropped.increment();
      return;
    }
    if (pending.isEmpty()) {
      scheduler.after(
          Duration.ofMillis(BATCH_MILLIS),
          () -> Threads.forFiles("audit-log").execute(this::flush));
    }
    pending.add(event);
    pendingBytes += EVENT_BYTES + event.characters();
  }

  /** Adds the changes of a command once its outcome is known, and returns that outcome. */
  public CompletionStage<CatalogAccess.Applied> add(
      Caller client,
      String via,
      String accessor,
      List<AuditedChange> changes,
      CompletionStage<CatalogAccess.Applied> outcome) {
    var _ =
        outcome.whenComplete((applied, _) -> {
          String result =
              applied == null
                  ? "unknown"
                  : switch (applied.result()) {
                    case Command.Result.Done _ -> "done";
                    case Command.Result.Conflict _ -> "conflict";
                    case Command.Result.Refused _ -> "refused";
                  };
          long index =
              applied != null && applied.result() instanceof Command.Result.Done
                  ? applied.index()
                  : 0;
          for (AuditedChange each : changes) {
            add(
                new AuditEvent(
                    scheduler.millis(), client.toString(), via, accessor, each, result, index));
          }
        });
    return outcome;
  }

  /**
   * Finds the write of a key that has this index. Fails with {@link CommandFailure} if too many
   * searches run or the log cannot be read.
   */
  public CompletionStage<Optional<AuditEvent>> find(String key, long index) {
    if (!searches.tryAcquire()) {
      return CompletableFuture.failedStage(
          new CommandFailure(
              CommandFailure.Kind.BUSY,
              "the audit log cannot be searched now, because too many other searches are running"));
    }
    return CompletableFuture.supplyAsync(
        () -> search(key, index), Threads.forFiles("audit-search"));
  }

  private Optional<AuditEvent> search(String key, long index) {
    try {
      flush();
      return config == null
          ? Optional.empty()
          : AuditSearch.find(data.resolve(config.path()), config.maxFiles(), key, index);
    } catch (IOException e) {
      throw new CommandFailure(
          CommandFailure.Kind.REFUSED, "the audit log cannot be read: " + FileFailure.why(e));
    } finally {
      searches.release();
    }
  }

  private synchronized List<AuditEvent> take() {
    List<AuditEvent> batch = pending;
    pending = new ArrayList<>();
    pendingBytes = 0;
    return batch;
  }

  private void flush() {
    synchronized (writing) {
      List<AuditEvent> batch = take();
      if (config == null || batch.isEmpty()) {
        return;
      }
      Path file = data.resolve(config.path());
      try {
        if (append(file, batch) >= config.rotateBytes()) {
          rotate(file, config.maxFiles());
        }
        writeFailure.clear();
      } catch (IOException e) {
        dropped.add(batch.size());
        writeFailure.warnFirst(
            "cannot write the audit log %s (%s); make the file writable, or change audit.path"
                .formatted(file, FileFailure.why(e)));
      }
    }
  }

  /** Opens the file for each batch, so that other programs may move it. Returns its size. */
  private static long append(Path file, List<AuditEvent> batch) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")))) {
      long before = channel.size();
      try {
        AuditLines.write(batch, Channels.newOutputStream(channel));
      } catch (IOException e) {
        // Half a line would also spoil the next one.
        channel.truncate(before);
        throw e;
      }
      return channel.size();
    }
  }

  private static void rotate(Path file, int maxFiles) throws IOException {
    for (int i = maxFiles; i > 0; i--) {
      Path from = i == 1 ? file : Path.of(file + "." + (i - 1));
      if (Files.exists(from)) {
        Files.move(from, Path.of(file + "." + i), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  @Override
  public void collect(MetricValues values) {
    values.add(Metric.AUDIT_DROPPED, dropped.sum());
  }

  /** Writes the events that wait. Blocks. */
  @Override
  public void close() {
    flush();
  }
}
