package io.discovery.api;

import io.discovery.os.FileFailure;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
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

/**
 * {@code /v1/agent/host}: the machine, under the names that Consul uses. A file that cannot be read
 * is named in {@code Errors}, and its values are empty.
 */
final class HostInfo {
  private static final int KIB = 1 << 10;
  private static final double PERCENT = 100;

  private final JsonText out;
  private final List<String> errors = new ArrayList<>();

  private HostInfo(JsonText out) {
    this.out = out;
  }

  static void answer(HttpExchange exchange) throws IOException {
    HostInfo host = new HostInfo(exchange.json());
    // Not on the event loop, because a file system may hang.
    exchange.after(
        CompletableFuture.supplyAsync(host::write, Threads.virtual("host-info")),
        json -> exchange.answer(ResponseContent.json(json)));
  }

  private JsonText write() {
    try {
      out.object();
      memory();
      processors();
      system();
      disk();
      out.number("CollectionTime", Instant.EPOCH.until(Instant.now(), ChronoUnit.NANOS));
      return (errors.isEmpty() ? out.name("Errors").none() : out.texts("Errors", errors)).end();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void memory() throws IOException {
    Map<String, String> of = pairs(read("/proc/meminfo"), ':');
    long total = number(of, "MemTotal") * KIB;
    long free = number(of, "MemFree") * KIB;
    long buffers = number(of, "Buffers") * KIB;
    long cached = (number(of, "Cached") + number(of, "SReclaimable")) * KIB;
    out.name("Memory")
        .object()
        .number("total", total)
        .number("available", number(of, "MemAvailable") * KIB);
    used(total - free - buffers - cached, total);
    out.number("free", free)
        .number("buffers", buffers)
        .number("cached", cached)
        .number("swaptotal", number(of, "SwapTotal") * KIB)
        .number("swapfree", number(of, "SwapFree") * KIB)
        .end();
  }

  private void processors() throws IOException {
    out.name("CPU").list();
    for (String block : read("/proc/cpuinfo").split("\n\n", -1)) {
      Map<String, String> of = pairs(block, ':');
      if (of.containsKey("processor")) {
        out.object()
            .number("cpu", number(of, "processor"))
            .text("vendorId", of.getOrDefault("vendor_id", ""))
            .text("physicalId", of.getOrDefault("physical id", ""))
            .text("coreId", of.getOrDefault("core id", ""))
            .number("cores", 1)
            .text("modelName", of.getOrDefault("model name", ""))
            .number("mhz", number(of, "cpu MHz"))
            .end();
      }
    }
    out.endList();
  }

  private void system() throws IOException {
    Map<String, String> release = pairs(read("/etc/os-release"), '=');
    long uptime = leadingNumber(read("/proc/uptime"));
    String architecture = System.getProperty("os.arch");
    out.name("Host")
        .object()
        .text("hostname", read("/proc/sys/kernel/hostname").strip())
        .number("uptime", uptime)
        .number("bootTime", Instant.now().getEpochSecond() - uptime)
        .text("os", "linux")
        .text("platform", release.getOrDefault("ID", ""))
        .text("platformVersion", release.getOrDefault("VERSION_ID", ""))
        .text("kernelVersion", System.getProperty("os.version"))
        .text("kernelArch", architecture.equals("amd64") ? "x86_64" : architecture)
        .end();
  }

  private void disk() throws IOException {
    long total = 0;
    long free = 0;
    long used = 0;
    try {
      FileStore root = Files.getFileStore(Path.of("/"));
      total = root.getTotalSpace();
      free = root.getUsableSpace();
      used = total - root.getUnallocatedSpace();
    } catch (IOException e) {
      errors.add(FileFailure.why(e));
    }
    out.name("Disk").object().text("path", "/").number("total", total).number("free", free);
    used(used, used + free);
    out.end();
  }

  private void used(long bytes, long of) throws IOException {
    out.number("used", bytes).name("usedPercent").real(of == 0 ? 0 : PERCENT * bytes / of);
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
