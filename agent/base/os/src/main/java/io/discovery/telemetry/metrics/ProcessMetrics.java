package io.discovery.telemetry.metrics;

import io.discovery.telemetry.log.Logging;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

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
  private static final int START_TIME = 19;

  private static final Path PROC = Path.of("/proc/self");

  private static final int KIB = 1 << 10;

  @Override
  public void collect(MetricValues values) {
    values.add(Metric.LOGGING_DROPPED, Logging.dropped());
    try {
      values.add(Metric.RESIDENT, number(PROC.resolve("status"), "VmRSS:") * KIB);
      values.add(Metric.OPEN_FILES, openFiles());
      times(values);
    } catch (IOException e) {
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
    String stat = Files.readString(PROC.resolve("stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    long ticks = Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[SYSTEM_TIME]);
    values.add(Metric.CPU, ticks / TICKS_PER_SECOND);
    long boot = number(Path.of("/proc/stat"), "btime");
    values.add(Metric.START, boot + Long.parseLong(fields[START_TIME]) / TICKS_PER_SECOND);
  }

  private static long number(Path file, String name) throws IOException {
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith(name)) {
        return Long.parseLong(line.replaceAll("[^0-9]", ""));
      }
    }
    throw new IOException("no " + name + " in " + file);
  }

  private static int openFiles() throws IOException {
    int open = 0;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(PROC.resolve("fd"))) {
      for (Path _ : files) {
        open++;
      }
    }
    // One of them is the directory that is being read.
    return open - 1;
  }
}
