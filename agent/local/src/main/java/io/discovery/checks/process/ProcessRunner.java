package io.discovery.checks.process;

import io.discovery.localstate.CheckOutput;
import io.discovery.runtime.SerialExecutor;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts all programs that the agent runs. The package documentation describes how.
 *
 * <p>{@link ProgramStarter} starts programs. One thread, created at the first use, reads their
 * output, kills and collects them, and never blocks on any of this. The standard input of a program
 * is empty. Its output and errors go into one pipe that is read without blocking, so a grandchild
 * that keeps the pipe open delays no other program. The environment is {@link
 * ProgramEnvironment#environment}.
 *
 * <p>If the agent itself is killed by SIGKILL, its programs continue until they end by themselves.
 */
public final class ProcessRunner {
  /** Interval at which output is read while a program runs, ms; a pipe holds 64 KiB. */
  private static final long READ_EVERY = 20;

  /** Interval at which orphans are collected while there are any and no program runs, ms. */
  private static final long COLLECT_EVERY = 500;

  /** Interval at which a stop looks for remaining processes, ms. */
  private static final long STOP_EVERY = 5;

  /** Longest stop, ms. A process that still exists then is blocked in the kernel. */
  private static final long MAX_STOP = 700;

  /** How long to wait for the end of a killed program, ms; it may be blocked in the kernel. */
  private static final long KILL_TIMEOUT = 2000;

  /** Most reads of {@link Libc#READ_BYTES} from one program in a row. */
  private static final int READS = 32;

  /** Successful reads in a row from which on a program is read again without the usual pause. */
  private static final int BUSY_READS = 4;

  /** The least time for a start, because the first one loads native code. */
  private static final Duration MIN_START = Duration.ofSeconds(5);

  private static final String NOT_STARTED_IN_TIME =
      "The program could not be started in time; check the file system that contains the program";

  private final SerialExecutor thread = new SerialExecutor("check-programs");
  private final ProgramStarter starter;
  private volatile boolean used;
  private @Nullable Libc libc;

  private final Map<Long, RunningProgram> running = new HashMap<>();

  /** Killed groups whose members have not all been collected, with when to stop waiting (ns). */
  private final Map<Long, Long> killed = new HashMap<>();

  private final byte[] chunk = new byte[Libc.READ_BYTES];
  private boolean ticking;
  private boolean orphans;
  private volatile boolean stopped;

  /** Completes at the end of a stop. */
  private final CompletableFuture<@Nullable Void> stopResult = new CompletableFuture<>();

  /** Starts nothing yet. */
  public ProcessRunner() {
    this(PosixSpawn::new);
  }

  ProcessRunner(Supplier<PosixSpawn> newSpawn) {
    starter = new ProgramStarter(thread, this::libc, newSpawn, this::started);
  }

  /**
   * Runs a program. Callable from any thread; returns at once.
   *
   * @param args the program's name and its arguments
   * @param done receives the result once, on the runner's thread; not called after a stop
   * @return kills the program
   */
  public Runnable run(List<String> args, Duration timeout, Consumer<ProcessResult> done) {
    return run(args, timeout, CheckOutput.MAX_BYTES, done);
  }

  /**
   * Runs a program and keeps less of its output.
   *
   * @param maxOutput how many bytes at the end of the output are kept
   */
  public Runnable run(
      List<String> args, Duration timeout, int maxOutput, Consumer<ProcessResult> done) {
    used = true;
    if (stopped) {
      return () -> {};
    }
    RunningProgram program = new RunningProgram(args, new OutputTail(maxOutput), timeout, done);
    thread.execute(() -> start(program));
    return () -> thread.execute(() -> kill(program));
  }

  /** Kills every program with its session. Completes when they have ended, or soon in any case. */
  public CompletableFuture<@Nullable Void> stop() {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MAX_STOP);
    synchronized (this) {
      if (stopped) {
        return stopResult;
      }
      stopped = true;
      if (!used) {
        stopResult.complete(null);
        return stopResult;
      }
    }
    thread.execute(() -> {
      starter.cancelAll();
      kill(running.keySet());
      awaitEnd(deadline);
    });
    return stopResult;
  }

  private void awaitEnd(long deadline) {
    collect();
    boolean late = System.nanoTime() - deadline >= 0;
    if (late || (running.isEmpty() && killed.isEmpty() && starter.isIdle())) {
      thread.close();
      stopResult.complete(null);
    } else {
      later(() -> awaitEnd(deadline), STOP_EVERY);
    }
  }

  private void later(Runnable task, long millis) {
    thread.after(Duration.ofMillis(millis), task);
  }

  private void start(RunningProgram program) {
    if (!stopped) {
      Duration patience = program.timeout.compareTo(MIN_START) > 0 ? program.timeout : MIN_START;
      program.timeoutTask = thread.after(patience, () -> cancel(program, NOT_STARTED_IN_TIME));
      starter.add(program);
    }
  }

  private void started(RunningProgram program, OptionalInt exitCode) {
    Objects.requireNonNull(program.timeoutTask).cancel();
    if (exitCode.isPresent()) {
      ended(libc(), program, exitCode);
    } else {
      running.put(program.pid, program);
      if (program.cancelled) {
        kill(program);
      } else {
        program.timeoutTask = thread.after(program.timeout, () -> onTimeout(program));
      }
    }
    tickSoon();
  }

  private static void cancel(RunningProgram program, String why) {
    program.cancelled = true;
    program.complete(new ProcessResult.NotStarted(why));
  }

  private Libc libc() {
    if (libc == null) {
      libc = new Libc();
      libc.adoptOrphans();
    }
    return libc;
  }

  private void onTimeout(RunningProgram program) {
    program.timedOut = true;
    kill(program);
    later(() -> program.complete(program.onTimeout()), KILL_TIMEOUT);
  }

  private void kill(RunningProgram program) {
    if (program.pid == 0) {
      cancel(program, "The program was cancelled before its start");
    } else if (running.containsKey(program.pid)) {
      kill(Set.of(program.pid));
    }
  }

  /**
   * Kills running programs, each with every process group of its session: programs that timeout(1)
   * starts, and the jobs of a shell after {@code set -m}, have groups of their own.
   */
  private void kill(Set<Long> programs) {
    Libc c = libc;
    if (c == null || programs.isEmpty()) {
      return;
    }
    for (long program : programs) {
      boolean _ = c.killGroup(program);
    }
    long killDeadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(KILL_TIMEOUT);
    for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
      if (programs.contains(c.session(process.pid()))) {
        long group = c.group(process.pid());
        // If the process has ended by now, the group is -1, and kill(2) would signal process 1.
        if (group > 0 && c.killGroup(group)) {
          killed.put(group, killDeadline);
        }
      }
    }
  }

  /**
   * Handles the end of a program. Until it is collected, no other process gets its pid.
   *
   * @param collected its exit code if it was collected before its start had returned
   */
  private void ended(Libc c, RunningProgram program, OptionalInt collected) {
    boolean _ = drain(c, program);
    c.close(program.output);
    boolean _ = c.killGroup(program.pid);
    int code = collected.isPresent() ? collected.getAsInt() : c.collect(program.pid);
    if (c.groupExists(program.pid)) {
      long killDeadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(KILL_TIMEOUT);
      killed.put(program.pid, killDeadline);
    }
    if (!stopped) {
      program.complete(
          program.timedOut
              ? program.onTimeout()
              : new ProcessResult.Exited(code, program.tail.text()));
    }
  }

  /** Reads the available output. Returns true if more may follow at once. */
  private boolean drain(Libc c, RunningProgram program) {
    for (int i = 0; i < READS; i++) {
      int got = c.read(program.output, chunk);
      if (got <= 0) {
        return i >= BUSY_READS;
      }
      program.tail.add(chunk, got);
    }
    return true;
  }

  private void tickSoon() {
    tickSoon(READ_EVERY);
  }

  private void tickSoon(long readAfter) {
    if (ticking || stopped) {
      return;
    }
    if (!running.isEmpty() || !killed.isEmpty()) {
      ticking = true;
      later(this::tick, readAfter);
    } else if (orphans) {
      ticking = true;
      later(this::tick, COLLECT_EVERY);
    }
  }

  private void tick() {
    ticking = false;
    boolean busy = false;
    Libc c = libc;
    if (c != null) {
      for (RunningProgram program : running.values()) {
        busy |= drain(c, program);
      }
      collect();
    }
    tickSoon(busy ? 1 : READ_EVERY);
  }

  /** Collects programs and orphans that have ended. */
  private void collect() {
    Libc c = libc;
    if (c == null) {
      return;
    }
    OptionalLong ended = c.endedChild();
    while (ended.isPresent() && ended.getAsLong() != 0) {
      RunningProgram program = running.remove(ended.getAsLong());
      if (program == null) {
        starter.collected(ended.getAsLong(), c.collect(ended.getAsLong()));
      } else {
        ended(c, program, OptionalInt.empty());
      }
      ended = c.endedChild();
    }
    orphans = ended.isPresent();
    long now = System.nanoTime();
    killed.entrySet().removeIf(e -> !c.groupExists(e.getKey()) || now - e.getValue() >= 0);
  }
}
