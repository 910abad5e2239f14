package io.discovery.agent;

import io.discovery.runtime.Threads;

/**
 * Prepares the methods of records on another processor while the configuration is read. The JDK
 * builds {@code equals} and {@code hashCode} from method handles at their first call. The parts
 * that all records share take some 20 ms, and a start cache does not keep them.
 */
final class RecordWarmUp {
  /** Has each type of component that the records of a start have. */
  private record Sample(String text, long index, int count, boolean flag) {}

  private RecordWarmUp() {}

  static void start() {
    Threads.start(
        "warm-up",
        () -> {
          Sample sample = new Sample("", 0, 0, false);
          boolean _ = sample.equals(new Sample("", 0, 0, true));
          int _ = sample.hashCode();
        });
  }
}
