package io.discovery.doctor;

import io.discovery.command.ApiException;
import io.discovery.document.Durations;
import io.discovery.os.FileFailure;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs probes in parallel. One that fails or is late counts as not examined. Each has a thread of
 * its own, because files and name lookups can block without a timeout.
 */
final class Probes {
  private final Duration timeout;
  private final long deadline;
  private final Map<String, Future<List<Finding>>> running = new LinkedHashMap<>();

  /** The timeout begins now. */
  Probes(Duration timeout) {
    this.timeout = timeout;
    deadline = System.nanoTime() + timeout.toNanos();
  }

  /** Starts a step whose result several probes need. */
  static <T> Future<T> start(Callable<T> step) {
    FutureTask<T> task = new FutureTask<>(step);
    Threads.start("doctor", task);
    return task;
  }

  void add(String name, Callable<List<Finding>> probe) {
    running.put(name, start(probe));
  }

  /** Waits for the findings of each probe. */
  SequencedMap<String, List<Finding>> findings() throws InterruptedException {
    SequencedMap<String, List<Finding>> all = new LinkedHashMap<>();
    for (Map.Entry<String, Future<List<Finding>>> probe : running.entrySet()) {
      all.put(probe.getKey(), await(probe.getValue()));
    }
    return all;
  }

  private List<Finding> await(Future<List<Finding>> probe) throws InterruptedException {
    try {
      return probe.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return List.of(
          Finding.unknown(
              "no result within " + Durations.format(timeout), "try a longer -timeout"));
    } catch (ExecutionException e) {
      return List.of(failed(e));
    }
  }

  private static Finding failed(Throwable failure) {
    return switch (failure) {
      case ExecutionException e -> failed(Objects.requireNonNull(e.getCause()));
      case NotExamined e -> e.finding();
      case AccessDeniedException e ->
          Finding.unknown("no permission to read " + e.getFile(), Finding.AS_ROOT);
      case IOException e ->
          Finding.unknown(FileFailure.why(e), "correct that error, and try again");
      case ApiException e ->
          Finding.unknown(String.valueOf(e.getMessage()), "see the probe \"agent\"");
      // Its message may quote what the probe has read.
      default -> Finding.unknown("internal error (" + place(failure) + ")", "report this bug");
    };
  }

  private static String place(Throwable bug) {
    StackTraceElement[] stack = bug.getStackTrace();
    return bug.getClass().getName() + (stack.length == 0 ? "" : " at " + stack[0]);
  }
}
