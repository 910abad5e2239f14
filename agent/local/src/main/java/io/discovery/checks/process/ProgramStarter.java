package io.discovery.checks.process;

import io.discovery.os.Failures;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Finds and starts programs on other threads, because both hang while the program or its
 * interpreter lies on a file system that does not answer. Starts of the same program follow each
 * other, so such a program takes one thread however often it is due. Used by the runner's thread.
 */
final class ProgramStarter {
  /** Most exit codes of unknown children that are kept. A start needs its own only for a moment. */
  private static final int MAX_EARLY_EXITS = 1_024;

  private final Executor thread;
  private final Supplier<Libc> libc;
  private final Supplier<PosixSpawn> newSpawn;
  private final BiConsumer<RunningProgram, OptionalInt> started;

  /** By the name of the program. The first of each queue is being started. */
  private final Map<String, Deque<RunningProgram>> queues = new HashMap<>();

  /** They are used again, because their memory is never freed. */
  private final Deque<PosixSpawn> idle = new ArrayDeque<>();

  private final LinkedHashMap<Long, Exit> earlyExits = new LinkedHashMap<>();
  private long exits;

  /**
   * @param number counts the exits, so that one of an earlier process with the same pid is ignored
   */
  private record Exit(long number, int code) {}

  /**
   * @param started gets each program that has a process, with its exit code if that is collected
   *     already
   */
  ProgramStarter(
      Executor thread,
      Supplier<Libc> libc,
      Supplier<PosixSpawn> newSpawn,
      BiConsumer<RunningProgram, OptionalInt> started) {
    this.thread = thread;
    this.libc = libc;
    this.newSpawn = newSpawn;
    this.started = started;
  }

  void add(RunningProgram program) {
    Deque<RunningProgram> queue =
        queues.computeIfAbsent(program.args.getFirst(), _ -> new ArrayDeque<>());
    RunningProgram first = queue.peek();
    queue.removeIf(each -> each.cancelled && each != first);
    queue.add(program);
    if (first == null) {
      begin(program);
    }
  }

  /** Whether no start is in progress. */
  boolean isIdle() {
    return queues.isEmpty();
  }

  void cancelAll() {
    queues.values().forEach(queue -> queue.forEach(RunningProgram::abandon));
  }

  /**
   * Records the end of an unknown child, which may be faster than the thread that has started it.
   */
  void collected(long pid, int code) {
    if (!isIdle()) {
      earlyExits.putLast(pid, new Exit(++exits, code));
      if (earlyExits.size() > MAX_EARLY_EXITS) {
        earlyExits.pollFirstEntry();
      }
    }
  }

  private void begin(RunningProgram program) {
    long exitsBefore = exits;
    try {
      if (idle.isEmpty()) {
        idle.push(newSpawn.get());
      }
      Libc.Pipe pipe = libc.get().pipe();
      PosixSpawn spawn = idle.pop();
      var _ =
          spawn(spawn, program, pipe)
              .whenCompleteAsync(
                  (pid, failure) -> {
                    idle.push(spawn);
                    libc.get().close(pipe.writeEnd());
                    if (failure == null) {
                      program.pid = pid;
                      program.output = pipe.readEnd();
                      started.accept(program, earlyExit(pid, exitsBefore));
                    } else {
                      libc.get().close(pipe.readEnd());
                      fail(program, failure);
                    }
                  },
                  thread)
              .whenCompleteAsync((_, _) -> next(program), thread);
    } catch (IOException | RuntimeException | LinkageError e) {
      thread.execute(() -> next(program));
      fail(program, e);
    }
  }

  private static CompletableFuture<Long> spawn(
      PosixSpawn spawn, RunningProgram program, Libc.Pipe pipe) {
    CompletableFuture<Long> pid = new CompletableFuture<>();
    Threads.start(
        "program-start",
        () -> {
          try {
            String file = ProgramEnvironment.find(program.args.getFirst());
            pid.complete(
                spawn.start(file, program.args, ProgramEnvironment.environment(), pipe.writeEnd()));
          } catch (IOException | RuntimeException | LinkageError e) {
            pid.completeExceptionally(e);
          }
        });
    return pid;
  }

  private OptionalInt earlyExit(long pid, long exitsBefore) {
    Exit exit = earlyExits.remove(pid);
    return exit != null && exit.number() > exitsBefore
        ? OptionalInt.of(exit.code())
        : OptionalInt.empty();
  }

  /** Without a result, a check would never run again, and nothing would say why. */
  private static void fail(RunningProgram program, Throwable why) {
    program.complete(
        new ProcessResult.NotStarted(
            why instanceof IOException
                ? Failures.reason(why)
                : "programs cannot be run on this machine: "
                    + Failures.reason(Failures.rootCause(why))));
  }

  private void next(RunningProgram done) {
    Deque<RunningProgram> queue = Objects.requireNonNull(queues.get(done.args.getFirst()));
    queue.removeIf(each -> each == done || each.cancelled);
    if (queue.isEmpty()) {
      queues.remove(done.args.getFirst());
    } else {
      begin(queue.element());
    }
  }
}
