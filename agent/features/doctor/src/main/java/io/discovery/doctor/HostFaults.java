package io.discovery.doctor;

import io.discovery.api.parts.Fault;
import io.discovery.catalog.alerts.Risk;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Repeats, in the agent, the probes whose faults nothing else reports. A probe without a result
 * keeps its last one, so it causes neither an alarm nor a recovery. One thread calls it.
 */
final class HostFaults {
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Time between two examinations, each of which starts up to five programs. */
  static final Duration INTERVAL = Duration.ofMinutes(10);

  /** Two examinations in a row must find a fault. */
  private static final Duration DELAY = INTERVAL.plus(Fault.USUAL_DELAY);

  private final Machine machine;
  private final Supplier<List<ServerReports>> servers;
  private final Executor executor;
  private final Map<Risk, Fault> found = new ConcurrentHashMap<>();
  private volatile boolean running;
  private boolean begun;
  private long begunAt;

  HostFaults(Machine machine, Supplier<List<ServerReports>> servers, Executor executor) {
    this.machine = machine;
    this.servers = servers;
    this.executor = executor;
  }

  /** Returns the latest results at once. The time is in ns. */
  List<Fault> look(long now) {
    if (!running && (!begun || now - begunAt >= INTERVAL.toNanos())) {
      begun = true;
      begunAt = now;
      running = true;
      executor.execute(this::examine);
    }
    return List.copyOf(found.values());
  }

  private void examine() {
    try {
      compareClocks();
      note(
          Risk.UNITS,
          UnitProbe.isBroken(machine),
          "The agent cannot be started again, or no longer gets Puppet's state or certificates."
              + " \"discovery doctor\" on the machine names the unit.");
    } catch (IOException e) {
      // Without D-Bus, systemd answers only root.
    } finally {
      running = false;
    }
  }

  private void compareClocks() {
    List<ServerReports> reports = servers.get();
    List<Finding> compared =
        reports.stream().flatMap(each -> ClockProbe.compare(each).stream()).toList();
    boolean differ = compared.stream().anyMatch(each -> each.status() == Finding.Status.PROBLEM);
    if (differ || compared.size() == reports.size()) {
      note(
          Risk.CLOCKS,
          differ,
          "Silences and the times in messages depend on which server leads. Run chrony or"
              + " systemd-timesyncd on all servers; \"discovery doctor\" shows the offsets.");
    }
  }

  private void note(Risk risk, boolean broken, String text) {
    found.put(risk, Fault.of(risk, DELAY, broken, text));
  }
}
