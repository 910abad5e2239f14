package io.discovery.agent.risks;

import io.discovery.api.json.Json;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.MaxUnavailable;
import io.discovery.catalog.registry.Service;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import io.discovery.os.Descriptors;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.ThreadStarter;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks for each {@link Risk} regularly. An agent without one has no check for them. */
public final class RiskMonitor implements Loop.Step, MetricValues.Source {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  /** An unchanged result is reported again after this time, well within its TTL. */
  private static final Duration REPEAT = Duration.ofHours(1);

  /** Spans the pause between two runs of a usual check, in which no thread is needed. */
  private static final Duration RECENT = Duration.ofMinutes(1);

  /** After a start, the features have this time to connect before they are asked for faults. */
  private static final Duration SETTLING = Duration.ofSeconds(20);

  /** After an outage of the servers all agents have this risk, which must end before it is sent. */
  private static final Duration WHILE_STALE = Duration.ofSeconds(5);

  /** Characters of the names of a risk; a value of metadata has 512 bytes at most. */
  private static final int MAX_NAMES = 160;

  private final long started = Scheduler.SYSTEM.nanos();
  private final Map<Risk, Supplier<String>> sources;
  private final AgentFaults faults;
  private @Nullable LastingFaults lasting;
  private volatile Set<Risk> watched;
  private final LocalAgent local;
  private final Duration interval;
  private volatile Map<Risk, String> found = Map.of();
  private Duration unchanged = Duration.ZERO;

  /**
   * @param sources each returns cause and remedy, or an empty text. The text must not change with
   *     the mere passing of time
   */
  public RiskMonitor(
      Map<Risk, Supplier<String>> sources,
      AgentFaults faults,
      LocalAgent local,
      Duration interval) {
    this.sources = sources;
    this.faults = faults;
    watched = sources.keySet();
    this.local = local;
    this.interval = interval;
  }

  @Override
  public Duration run() {
    Map<Risk, String> now = new EnumMap<>(Risk.class);
    Map<Risk, String> texts = look();
    watched = texts.keySet();
    texts.forEach((risk, text) -> {
      if (!text.isEmpty()) {
        now.put(risk, text);
      }
      if (text.isEmpty() == found.containsKey(risk)) {
        LOG.log(
            text.isEmpty() ? System.Logger.Level.INFO : System.Logger.Level.WARNING,
            text.isEmpty() ? "risk is over kind=" + risk.label() : risk.summary() + ": " + text);
      }
    });
    boolean registered = register(now.keySet());
    Duration pause = now.containsKey(Risk.STALE) ? WHILE_STALE : interval;
    unchanged = unchanged.plus(pause);
    if (registered || !now.equals(found) || unchanged.compareTo(REPEAT) >= 0) {
      unchanged = Duration.ZERO;
      now.forEach((risk, text) -> {
        var _ = local.report(risk.checkId(), CheckStatus.WARNING, text);
      });
    }
    found = now;
    return pause;
  }

  private Map<Risk, String> look() {
    LastingFaults seen = lasting;
    if (seen == null) {
      seen = new LastingFaults(restored());
      lasting = seen;
    }
    Map<Risk, String> texts = new EnumMap<>(Risk.class);
    long now = Scheduler.SYSTEM.nanos();
    texts.putAll(seen.step(now, now - started < SETTLING.toNanos() ? List.of() : faults.look()));
    sources.forEach((risk, source) -> texts.put(risk, source.get()));
    return texts;
  }

  /** The risks among the stored registrations. */
  private Map<Risk, String> restored() {
    Map<Risk, String> texts = new EnumMap<>(Risk.class);
    for (Risk each : Risk.values()) {
      Check check = local.view().checks().get(each.checkId());
      if (check != null) {
        texts.put(each, check.output());
      }
    }
    return texts;
  }

  /** See {@link Risk#DESCRIPTORS}. */
  public static String descriptors() {
    return Descriptors.areExhausted()
        ? "The agent cannot open files or sockets, so its checks keep their last status. Raise"
            + " LimitNOFILE of its unit, or fs.file-max."
        : "";
  }

  /** See {@link Risk#THREADS}. */
  public static String threads() {
    return ThreadStarter.SYSTEM.wasLimitedSince(Scheduler.SYSTEM.nanos() - RECENT.toNanos())
        ? "Checks that run a program or resolve a name keep their last status. End leftover"
            + " processes of checks, or raise TasksMax of the agent's unit."
        : "";
  }

  /** The names from before the agent's start stay until the risk has been looked for. */
  private Map<String, String> meta(Set<Risk> risks, Map<String, String> registered) {
    // The service must not hold up the reboots of other machines.
    Map<String, String> meta = new TreeMap<>(Map.of(MaxUnavailable.KEY, "100%"));
    Map<Risk, String> names = Objects.requireNonNull(lasting).names();
    for (Risk each : risks) {
      String named = names.getOrDefault(each, registered.getOrDefault(each.label(), ""));
      if (!named.isEmpty()) {
        meta.put(each.label(), named.substring(0, Math.min(named.length(), MAX_NAMES)));
      }
    }
    return meta;
  }

  /** Does not wait, because the disk may hang. Returns whether the service was another. */
  private boolean register(Set<Risk> risks) {
    LocalView view = local.view();
    Service service = view.services().get(Risk.SERVICE);
    Map<String, String> meta = meta(risks, service == null ? Map.of() : service.meta());
    if ((service == null || service.meta().equals(meta))
        && Stream.of(Risk.values())
            .allMatch(each -> risks.contains(each) == view.checks().containsKey(each.checkId()))) {
      return false;
    }
    if (risks.isEmpty()) {
      var _ = local.deregisterService(Risk.SERVICE);
      return true;
    }
    List<Map<String, String>> checks =
        risks.stream()
            .map(each ->
                Map.of(
                    "CheckID",
                    each.checkId(),
                    "Name",
                    each.summary(),
                    "TTL",
                    "24h",
                    "Status",
                    "warning"))
            .toList();
    byte[] json = Json.write(Map.of("Name", Risk.SERVICE, "Meta", meta, "Checks", checks));
    if (DefinitionParser.service(Risk.SERVICE, json, false)
        instanceof ParseResult.Accepted<ServiceDefinition> parsed) {
      var _ = local.register(parsed.value(), true);
    }
    return true;
  }

  @Override
  public void collect(MetricValues values) {
    Map<Risk, String> now = found;
    watched.forEach(each -> values.add(Metric.RISK, now.containsKey(each) ? 1 : 0, each.label()));
  }
}
