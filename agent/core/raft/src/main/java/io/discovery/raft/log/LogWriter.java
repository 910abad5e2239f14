package io.discovery.raft.log;

import io.discovery.raft.Input;
import io.discovery.raft.Output;
import io.discovery.raft.Persist;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * The thread that writes the log. It passes all waiting jobs to {@link LogTasks}; the next group
 * collects meanwhile.
 *
 * <p>Its methods may be called from any thread and return at once. The answers are passed to {@code
 * inputs} on the writer's thread, as described at each {@link LogTasks.Job}. It waits while there
 * are no jobs.
 */
public final class LogWriter {
  private static final System.Logger LOG = System.getLogger("io.discovery.raft");

  private final LogTasks tasks;
  private final Consumer<String> fatal;
  private final Thread thread;

  private final Object lock = new Object();
  private final Deque<LogTasks.Job> jobs = new ArrayDeque<>();
  private boolean closing;

  private LogWriter(LogTasks tasks, Consumer<String> fatal) {
    this.tasks = tasks;
    this.fatal = fatal;
    this.thread = new Thread(this::run, "raft-log");
    this.thread.setDaemon(true);
  }

  /**
   * Starts the thread.
   *
   * @param store used only by the writer from now on, which closes it
   * @param restorer called on the writer's thread
   * @param inputs receives the answer to each request; must not block
   * @param fatal receives, once and as the last call, why the process must stop
   */
  public static LogWriter start(
      LogStore store, LogTasks.Restorer restorer, Consumer<Input> inputs, Consumer<String> fatal) {
    LogTasks tasks =
        new LogTasks(
            store,
            restorer,
            inputs,
            (what, why) -> LOG.log(System.Logger.Level.WARNING, what, why));
    LogWriter writer = new LogWriter(tasks, fatal);
    writer.thread.start();
    return writer;
  }

  /** Makes the state durable. */
  public void persist(Persist persist) {
    add(new LogTasks.Job.Write(persist));
  }

  /** Tests whether the log can grow. */
  public void probe() {
    add(new LogTasks.Job.Probe());
  }

  /** Saves a snapshot of the state after an entry. */
  public void save(Output.SnapshotWanted wanted, LogTasks.Parts state) {
    add(new LogTasks.Job.Save(wanted, state));
  }

  /** Stores a chunk of a leader's snapshot. */
  public void store(Output.ChunkToStore chunk) {
    add(new LogTasks.Job.Store(chunk));
  }

  /** Reads a chunk of a snapshot for a follower. */
  public void read(Output.ChunkWanted chunk) {
    add(new LogTasks.Job.Read(chunk));
  }

  private void add(LogTasks.Job job) {
    synchronized (lock) {
      jobs.add(job);
      lock.notifyAll();
    }
  }

  /**
   * Carries out the waiting jobs, drops a snapshot in progress, and closes the log.
   *
   * @param millis how long to wait for that
   * @return whether it is done
   */
  public boolean close(long millis) throws InterruptedException {
    synchronized (lock) {
      closing = true;
      lock.notifyAll();
    }
    return thread.join(Duration.ofMillis(millis));
  }

  private void run() {
    try {
      List<LogTasks.Job> taken = new ArrayList<>();
      while (take(taken)) {
        tasks.execute(taken);
        taken.clear();
        tasks.continueSnapshot();
      }
      tasks.close();
    } catch (IOException | RuntimeException | Error e) {
      LOG.log(System.Logger.Level.ERROR, "log cannot be written", e);
      fatal.accept(
          "the log cannot be written any more: "
              + e
              + "; acknowledged writes are safe; check the disk and start again");
    }
  }

  /** Takes all waiting jobs; false at the end. */
  private boolean take(List<LogTasks.Job> into) {
    synchronized (lock) {
      while (jobs.isEmpty() && !closing && !tasks.isSaving()) {
        try {
          lock.wait();
        } catch (InterruptedException e) {
          // No code interrupts this thread; it ends by close().
          Thread.currentThread().interrupt();
          closing = true;
        }
      }
      into.addAll(jobs);
      jobs.clear();
      return !into.isEmpty() || !closing;
    }
  }
}
