package io.discovery.checks.process;

import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A program from the request to run it until its result. Used by the runner's thread only. */
final class RunningProgram {
  /** The program's name and its arguments. */
  final List<String> args;

  /** Also its process group and its session; 0 until it is started. */
  long pid;

  /** Read end of the pipe for the program's output. */
  int output;

  /** Whether it was to be killed before it had a process. */
  boolean cancelled;

  final OutputTail tail;
  final Duration timeout;
  private final Consumer<ProcessResult> done;
  Scheduler.@Nullable Timer timeoutTask;
  boolean timedOut;
  private boolean reported;

  RunningProgram(
      List<String> args, OutputTail tail, Duration timeout, Consumer<ProcessResult> done) {
    this.args = args;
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

  /** Cancels the start without a result. */
  void abandon() {
    cancelled = true;
    reported = true;
  }

  ProcessResult.TimedOut onTimeout() {
    return new ProcessResult.TimedOut(timeout, tail.text());
  }
}
