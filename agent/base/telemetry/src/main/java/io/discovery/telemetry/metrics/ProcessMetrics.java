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
  private static final double NANOS = 1e9;
  private static final Path PROC = Path.of("/proc/self");
  private static final String RESIDENT = "VmRSS:";
  private static final int KIB = 1 << 10;

  @Override
  public void collect(MetricValues values) {
    values.add(Metric.LOGGING_DROPPED, Logging.dropped());
    ProcessHandle.Info process = ProcessHandle.current().info();
    process.totalCpuDuration().ifPresent(time -> values.add(Metric.CPU, time.toNanos() / NANOS));
    process
        .startInstant()
        .ifPresent(start -> values.add(Metric.START, start.toEpochMilli() / MILLIS));
    try {
      values.add(Metric.RESIDENT, resident());
      values.add(Metric.OPEN_FILES, openFiles());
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

  private static long resident() throws IOException {
    for (String line : Files.readAllLines(PROC.resolve("status"))) {
      if (line.startsWith(RESIDENT)) {
        return Long.parseLong(line.replaceAll("[^0-9]", "")) * KIB;
      }
    }
    throw new IOException("no " + RESIDENT + " in " + PROC);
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
