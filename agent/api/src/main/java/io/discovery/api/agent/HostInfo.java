package io.discovery.api.agent;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.json.Json;
import io.discovery.os.FileFailure;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * {@code /v1/agent/host}: the machine, under the names that Consul uses. A file that cannot be read
 * is named in {@code Errors}, and its values are empty.
 */
final class HostInfo {
  private static final int KIB = 1 << 10;
  private static final double PERCENT = 100;

  private final List<String> errors = new ArrayList<>();

  private HostInfo() {}

  private record Report(
      Memory memory,
      List<Processor> cpu,
      Host host,
      Disk disk,
      long collectionTime,
      @Json.NullIfEmpty List<String> errors) {}

  private record Memory(
      long total,
      long available,
      long used,
      double usedPercent,
      long free,
      long buffers,
      long cached,
      long swaptotal,
      long swapfree)
      implements Json.ExactNames {}

  private record Processor(
      long cpu,
      String vendorId,
      String physicalId,
      String coreId,
      int cores,
      String modelName,
      long mhz)
      implements Json.ExactNames {}

  private record Host(
      String hostname,
      long uptime,
      long bootTime,
      String os,
      String platform,
      String platformVersion,
      String kernelVersion,
      String kernelArch)
      implements Json.ExactNames {}

  private record Disk(String path, long total, long free, long used, double usedPercent)
      implements Json.ExactNames {}

  static void answer(HttpExchange exchange) {
    // Not on the event loop, because a file system may hang.
    exchange.after(
        CompletableFuture.supplyAsync(new HostInfo()::report, Threads.forFiles("host-info")),
        exchange::json);
  }

  private Report report() {
    long now = Instant.EPOCH.until(Instant.now(), ChronoUnit.NANOS);
    return new Report(memory(), processors(), system(), disk(), now, errors);
  }

  private Memory memory() {
    Map<String, String> of = pairs(read("/proc/meminfo"), ':');
    long total = number(of, "MemTotal") * KIB;
    long free = number(of, "MemFree") * KIB;
    long buffers = number(of, "Buffers") * KIB;
    long cached = (number(of, "Cached") + number(of, "SReclaimable")) * KIB;
    long used = total - free - buffers - cached;
    return new Memory(
        total,
        number(of, "MemAvailable") * KIB,
        used,
        percent(used, total),
        free,
        buffers,
        cached,
        number(of, "SwapTotal") * KIB,
        number(of, "SwapFree") * KIB);
  }

  private List<Processor> processors() {
    return Stream.of(read("/proc/cpuinfo").split("\n\n", -1))
        .map(block -> pairs(block, ':'))
        .filter(of -> of.containsKey("processor"))
        .map(HostInfo::processor)
        .toList();
  }

  private static Processor processor(Map<String, String> of) {
    return new Processor(
        number(of, "processor"),
        of.getOrDefault("vendor_id", ""),
        of.getOrDefault("physical id", ""),
        of.getOrDefault("core id", ""),
        1,
        of.getOrDefault("model name", ""),
        number(of, "cpu MHz"));
  }

  private Host system() {
    Map<String, String> release = pairs(read("/etc/os-release"), '=');
    long uptime = leadingNumber(read("/proc/uptime"));
    String architecture = System.getProperty("os.arch");
    return new Host(
        read("/proc/sys/kernel/hostname").strip(),
        uptime,
        Instant.now().getEpochSecond() - uptime,
        "linux",
        release.getOrDefault("ID", ""),
        release.getOrDefault("VERSION_ID", ""),
        System.getProperty("os.version"),
        architecture.equals("amd64") ? "x86_64" : architecture);
  }

  private Disk disk() {
    try {
      FileStore root = Files.getFileStore(Path.of("/"));
      long free = root.getUsableSpace();
      long used = root.getTotalSpace() - root.getUnallocatedSpace();
      return new Disk("/", root.getTotalSpace(), free, used, percent(used, used + free));
    } catch (IOException e) {
      errors.add(FileFailure.why(e));
      return new Disk("/", 0, 0, 0, 0);
    }
  }

  private static double percent(long part, long of) {
    return of == 0 ? 0 : PERCENT * part / of;
  }

  private String read(String file) {
    try {
      return new String(Files.readAllBytes(Path.of(file)), StandardCharsets.UTF_8);
    } catch (IOException e) {
      errors.add(FileFailure.why(e));
      return "";
    }
  }

  private static Map<String, String> pairs(String lines, char separator) {
    Map<String, String> pairs = new HashMap<>();
    for (String line : lines.lines().toList()) {
      int at = line.indexOf(separator);
      if (at > 0) {
        pairs.put(line.substring(0, at).strip(), line.substring(at + 1).strip().replace("\"", ""));
      }
    }
    return pairs;
  }

  private static long number(Map<String, String> pairs, String name) {
    return leadingNumber(pairs.getOrDefault(name, ""));
  }

  private static long leadingNumber(String text) {
    String digits = text.replaceFirst("(?s)[^0-9].*", "");
    return digits.isEmpty() ? 0 : Long.parseLong(digits);
  }
}
