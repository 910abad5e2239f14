package io.discovery.telemetry.metrics;

import io.discovery.os.ProcFiles;
import io.discovery.telemetry.log.Logging;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * CPU, memory, files and threads of the process, under the names of Prometheus' own client
 * libraries. The JVM's management beans are loaded with the first request.
 */
public final class ProcessMetrics implements MetricValues.Source {
  private static final double MILLIS = 1e3;
  private static final double TICKS_PER_SECOND = 100;

  /** Positions in {@code stat} after the command's name; see proc_pid_stat(5). */
  private static final int USER_TIME = 11;

  private static final int SYSTEM_TIME = 12;

  private static final int KIB = 1 << 10;

  @Override
  public void collect(MetricValues values) {
    values.add(Metric.LOGGING_DROPPED, Logging.dropped());
    try {
      values.add(
          Metric.RESIDENT, Long.parseLong(ProcFiles.row("/proc/self/status", "VmRSS:")) * KIB);
      values.add(Metric.OPEN_FILES, openFiles());
      times(values);
    } catch (IOException | UncheckedIOException e) {
      // Some containers hide these files; the other values are still useful.
    }
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    memory(values, "heap", memory.getHeapMemoryUsage());
    memory(values, "nonheap", memory.getNonHeapMemoryUsage());
    for (GarbageCollectorMXBean each : ManagementFactory.getGarbageCollectorMXBeans()) {
      values.add(
          Metric.GC, each.getCollectionCount(), each.getCollectionTime() / MILLIS, each.getName());
    }
    values.add(Metric.THREADS, ManagementFactory.getThreadMXBean().getThreadCount());
  }

  private static void memory(MetricValues values, String area, MemoryUsage usage) {
    values.add(Metric.MEMORY_USED, usage.getUsed(), area);
    values.add(Metric.MEMORY_COMMITTED, usage.getCommitted(), area);
    values.add(Metric.MEMORY_MAX, usage.getMax(), area);
  }

  /** Not from {@link ProcessHandle}, which also looks up the user's name, and so may block. */
  private static void times(MetricValues values) throws IOException {
    String[] fields = ProcFiles.stat("self");
    long ticks = Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[SYSTEM_TIME]);
    values.add(Metric.CPU, ticks / TICKS_PER_SECOND);
    long boot = Long.parseLong(ProcFiles.row("/proc/stat", "btime"));
    values.add(
        Metric.START, boot + Long.parseLong(fields[ProcFiles.START_TIME]) / TICKS_PER_SECOND);
  }

  private static long openFiles() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
      // One of them is the directory that is being read.
      return files.count() - 1;
    }
  }
}
