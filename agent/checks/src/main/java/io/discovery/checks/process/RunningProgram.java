package io.discovery.checks.process;

import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A running program. Used by the runner's thread only. */
final class RunningProgram {
  /** Also its process group and its session. */
  final long pid;

  /** Read end of the pipe for the program's output. */
  final int output;

  final OutputTail tail;
  final Duration timeout;
  private final Consumer<ProcessResult> done;
  Scheduler.@Nullable Timer timeoutTask;
  boolean timedOut;
  private boolean reported;

  RunningProgram(
      long pid, int output, OutputTail tail, Duration timeout, Consumer<ProcessResult> done) {
    this.pid = pid;
    this.output = output;
    this.tail = tail;
    this.timeout = timeout;
    this.done = done;
  }

  /** Reports the result to the caller. Only the first call has an effect. */
  void complete(ProcessResult ending) {
    if (!reported) {
      reported = true;
      if (timeoutTask != null) {
        timeoutTask.cancel();
      }
      done.accept(ending);
    }
  }

  ProcessResult.TimedOut onTimeout() {
    return new ProcessResult.TimedOut(timeout, tail.text());
  }
}
