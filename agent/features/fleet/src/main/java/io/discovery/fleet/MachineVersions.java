package io.discovery.fleet;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.fleet.PuppetRun;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.document.Durations;
import io.discovery.fleet.FleetJson.MachineVersion;
import io.discovery.fleet.FleetJson.VersionGroup;
import io.discovery.fleet.FleetJson.Versions;
import io.discovery.fleet.part.FleetState;
import io.discovery.fleet.part.MachineRecord;
import io.discovery.fleet.part.PuppetStatus;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists machines by the configuration version that they run. Used once. */
final class MachineVersions {
  /** A run that is dated further in the future has an unknown age. */
  private static final long CLOCK_SKEW_SECONDS = 300;

  static final String OK = "ok";
  static final String UNKNOWN = "unknown";
  private static final String FAILED = "failed";
  private static final String DOWN = "down";
  private static final String DEFAULT_VERSION = "(no config_version)";
  private static final String HIDDEN = "(hidden)";

  private record Group(String version, String environment) {}

  private final Snapshot state;
  private final long now;
  private final Predicate<String> showsDetails;

  /** The versions that differ only in their Puppet server. */
  private final Map<String, Set<String>> byCommit = new HashMap<>();

  private boolean anyHidden;
  private boolean anyDefault;

  /**
   * @param now seconds since the epoch
   * @param showsDetails whether the reader may see the texts that a machine has reported
   */
  MachineVersions(Snapshot state, long now, Predicate<String> showsDetails) {
    this.state = state;
    this.now = now;
    this.showsDetails = showsDetails;
  }

  Versions of(List<String> nodes) {
    nodes.stream()
        .map(FleetState.in(state)::of)
        .flatMap(each ->
            Stream.concat(Stream.ofNullable(each.applied()), Stream.ofNullable(each.lastRun())))
        .forEach(
            run -> byCommit.computeIfAbsent(commit(run), _ -> new HashSet<>()).add(run.version()));
    List<MachineVersion> machines = nodes.stream().map(this::machine).toList();
    Map<Group, Map<String, Integer>> states = new LinkedHashMap<>();
    for (MachineVersion each : machines) {
      states
          .computeIfAbsent(new Group(each.version(), each.environment()), _ -> new TreeMap<>())
          .merge(each.state(), 1, Integer::sum);
    }
    List<VersionGroup> groups = new ArrayList<>();
    states.forEach((group, counts) ->
        groups.add(
            new VersionGroup(
                group.version(),
                group.environment(),
                counts.values().stream().mapToInt(Integer::intValue).sum(),
                counts)));
    groups.sort(Comparator.comparingInt(VersionGroup::machines).reversed());
    return new Versions(groups, machines, notes());
  }

  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (anyDefault) {
      notes.add("To see commits, set config_version in the environment.conf of your Puppet code.");
    }
    if (anyHidden) {
      notes.add(
          "To see hidden versions, ask on an agent's machine, or with the permission agent:read.");
    }
    return notes;
  }

  /** The script of Puppet's control repository prints {@code SERVER-ENVIRONMENT-COMMIT}. */
  private static String commit(PuppetRun run) {
    String version = run.version();
    int at = version.lastIndexOf("-" + run.environment() + "-");
    boolean fits =
        at > 0
            && !version.contains(" ")
            && version
                .substring(at + run.environment().length() + 2)
                .chars()
                .allMatch(HexFormat::isHexDigit);
    return fits ? version.substring(at + 1) : version;
  }

  private String version(@Nullable PuppetRun run, boolean shown) {
    if (run == null || run.version().isEmpty()) {
      return "";
    }
    if (!shown) {
      anyHidden = true;
      return HIDDEN;
    }
    if (run.hasDefaultVersion()) {
      anyDefault = true;
      return DEFAULT_VERSION;
    }
    return byCommit.getOrDefault(commit(run), Set.of()).size() > 1 ? commit(run) : run.version();
  }

  private MachineVersion machine(String node) {
    MachineRecord record = FleetState.in(state).of(node);
    boolean shown = showsDetails.test(node);
    PuppetRun run = record.lastRun();
    PuppetRun applied = record.applied();
    Map<String, String> flags = flags(node, record, shown);
    String first = flags.isEmpty() ? OK : flags.keySet().iterator().next();
    return new MachineVersion(
        node,
        version(applied, shown),
        applied == null || !shown ? "" : applied.environment(),
        version(run, shown),
        run == null ? "" : FleetJson.time(run.ended()),
        first,
        List.copyOf(flags.keySet()),
        switch (first) {
          case OK -> "passing";
          case FAILED, DOWN -> "critical";
          case UNKNOWN -> UNKNOWN;
          default -> "warning";
        },
        run == null ? 0 : run.changed(),
        run == null ? 0 : run.failed(),
        run == null ? 0 : run.pending(),
        String.join("; ", flags.values()));
  }

  /** The flags of a machine, the worst first, each with its explanation. */
  private Map<String, String> flags(String node, MachineRecord record, boolean shown) {
    Map<String, String> flags = new LinkedHashMap<>();
    PuppetStatus status = record.puppet();
    PuppetRun run = record.lastRun();
    if (run != null && run.isFailure()) {
      flags.put(FAILED, run.failure());
    }
    if (RollingState.in(state).of(node).turns().stream()
        .anyMatch(it -> it.state() == Turn.State.FAILED)) {
      // The turn's problem quotes checks, which a reader of the node may not be allowed to see.
      flags.merge(FAILED, "its turn has failed", (first, second) -> first + "; " + second);
    }
    NodeEntry entry = state.registry().findNode(node);
    if (entry == null || SerfHealth.hasFailed(entry)) {
      flags.put(
          DOWN, entry == null ? "its agent has left the cluster" : "its agent does not answer");
    }
    if (run != null && run.held()) {
      String of = shown && !run.hasDefaultVersion() ? " of " + version(run, shown) : "";
      flags.put("held", "the guarded changes" + of + " wait for a turn");
    }
    String disabled = status == null ? null : status.disabled();
    if (disabled != null) {
      flags.put(
          "disabled", "Puppet is disabled" + (shown && !disabled.isEmpty() ? ": " + disabled : ""));
    }
    if (status == null || run == null) {
      flags.put(
          UNKNOWN,
          status == null && record.lookups().since() == 0
              ? "its agent has not reported yet"
              : "its agent has seen no Puppet run");
      return flags;
    }
    long limit = Math.clamp(status.overdueSeconds(), 0, Durations.LONGEST.toSeconds());
    if (now - run.ended() > limit) {
      flags.put("overdue", "no run for more than " + Durations.format(Duration.ofSeconds(limit)));
    } else if (run.ended() - now > CLOCK_SKEW_SECONDS) {
      flags.put("overdue", "its last run is dated in the future; correct the machine's clock");
    }
    if (run.outcome() == PuppetRun.Outcome.NOOP) {
      flags.put("noop", "changes that noop has skipped: " + run.pending());
    }
    return flags;
  }
}
