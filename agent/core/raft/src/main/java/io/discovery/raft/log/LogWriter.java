package io.discovery.raft.log;

import io.discovery.raft.Input;
import io.discovery.raft.Output;
import io.discovery.raft.persistent.Persist;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects jobs for the log and passes them to {@link LogTasks} in groups: the next group collects
 * while one is written.
 *
 * <p>One thread calls {@link #step}. The other methods may be called from any thread and return at
 * once.
 */
public final class LogWriter {
  private static final System.Logger LOG = System.getLogger("io.discovery.raft");

  private final LogTasks tasks;
  private final Consumer<Throwable> fatal;
  private final Runnable wake;

  private final Object lock = new Object();
  private final Deque<LogTasks.Job> jobs = new ArrayDeque<>();
  private boolean closing;

  /** Whether a step is due or runs. */
  private boolean busy;

  /** The group that is written next. Used by {@link #step} only, like the next field. */
  private final List<LogTasks.Job> group = new ArrayList<>();

  private boolean closed;

  /**
   * @param store used only by the writer from now on, which closes it
   * @param restorer called by a step
   * @param inputs receives the answer to each job, as described at {@link LogTasks.Job}; must not
   *     block
   * @param fatal receives, once and as the last call, why the process must stop
   * @param wake asks for a step
   */
  public LogWriter(
      LogStore store,
      LogTasks.Restorer restorer,
      Consumer<Input> inputs,
      Consumer<Throwable> fatal,
      Runnable wake) {
    tasks =
        new LogTasks(
            store,
            restorer,
            inputs,
            (what, why) -> LOG.log(System.Logger.Level.WARNING, what, why));
    this.fatal = fatal;
    this.wake = wake;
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
      if (busy) {
        return;
      }
      busy = true;
    }
    wake.run();
  }

  /**
   * Has the next steps carry out the waiting jobs, drop a snapshot in progress, and close the log.
   */
  public void close() {
    synchronized (lock) {
      closing = true;
    }
    wake.run();
  }

  /** Returns whether the log is closed or has failed. For the thread that makes the steps. */
  public boolean isClosed() {
    return closed;
  }

  /**
   * Writes the group that the previous step took, and takes the next one. Blocks.
   *
   * @return whether another step is due
   */
  public boolean step() {
    if (closed) {
      return false;
    }
    try {
      tasks.execute(group);
      group.clear();
      tasks.continueSnapshot();
      synchronized (lock) {
        group.addAll(jobs);
        jobs.clear();
        busy = !group.isEmpty() || tasks.isSaving();
        if (!closing || !group.isEmpty()) {
          return busy;
        }
      }
      tasks.close();
    } catch (IOException | RuntimeException | Error e) {
      fatal.accept(e);
    }
    closed = true;
    return false;
  }
}
