package io.discovery.catalog;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How many instances of a service may be unavailable at once, and which ones are. An instance is
 * unavailable while it is critical, out of service, or in a turn that holds its slot.
 */
public final class RestartBudget {
  /** Key in the meta of services for the limit. The lowest limit of all instances applies. */
  public static final String KEY = "max_unavailable";

  /** A number of instances, or a percentage of them. */
  public static final String LIMIT = "[1-9][0-9]{0,5}|(?:[1-9][0-9]?|100)%";

  /** The highest number that {@link #LIMIT} matches. */
  public static final int MAX_LIMIT = 999_999;

  private static final Pattern LIMIT_PATTERN = Pattern.compile(LIMIT);
  private static final int PERCENT = 100;
  private static final int NAMED = 3;

  private final String service;
  private final RollingState.@Nullable Pause pause;
  private final Set<InstanceKey> available = new HashSet<>();

  /** Each with a clause that says why; those that hold slots come first. */
  private final Map<InstanceKey, String> unavailable = new LinkedHashMap<>();

  private final int limit;

  /** Counts the instances of a service. */
  public RestartBudget(Snapshot state, String service) {
    this.service = service;
    pause = state.rolling().pauseOf(service);
    for (String node : state.rolling().holding()) {
      RollingState.NodeTurns holder = state.rolling().of(node);
      holder.turns().stream()
          .filter(turn -> turn.state().holds())
          .forEach(turn -> hold(holder.node(), turn));
    }
    Set<String> limits = new HashSet<>();
    for (Instance each : state.registry().instances(service)) {
      count(each);
      limits.add(each.service().value().meta().getOrDefault(KEY, ""));
    }
    // Clients of the catalog API may write any text.
    limit =
        limits.stream()
            .filter(text -> LIMIT_PATTERN.matcher(text).matches())
            .mapToInt(text -> limit(text, instances()))
            .min()
            .orElse(1);
  }

  private static int limit(String text, int instances) {
    return text.endsWith("%")
        ? Math.max(1, instances * Integer.parseInt(text.replace("%", "")) / PERCENT)
        : Integer.parseInt(text);
  }

  private void count(Instance instance) {
    String node = instance.node().value().name();
    InstanceKey key = new InstanceKey(FoldedNames.fold(node), instance.service().value().id());
    if (InstanceSelection.isOutOfService(instance)) {
      unavailable.putIfAbsent(key, node + " is out of service");
    } else if (instance.status() == CheckStatus.CRITICAL) {
      unavailable.putIfAbsent(key, node + " is critical");
    } else if (!unavailable.containsKey(key)) {
      available.add(key);
    }
  }

  /** Counts the instances of a turn as unavailable. */
  void hold(String node, Turn turn) {
    String why =
        turn.state() == Turn.State.FAILED
            ? node + " has not come back from its restart (" + turn.request().problem() + ")"
            : node + (turn.request().reboot() ? " reboots" : " restarts");
    for (InstanceKey key : keys(node, turn)) {
      available.remove(key);
      unavailable.putIfAbsent(key, why);
    }
  }

  private List<InstanceKey> keys(String node, Turn turn) {
    String folded = FoldedNames.fold(service);
    return turn.instances().entrySet().stream()
        .filter(each -> FoldedNames.fold(each.getValue()).equals(folded))
        .map(each -> new InstanceKey(FoldedNames.fold(node), each.getKey()))
        .toList();
  }

  /**
   * Whether the turn may begin. One that takes no available instance always may, so that a repair
   * arrives. One that takes more instances than the limit may while all are available.
   */
  boolean admits(String node, Turn turn) {
    long taken = keys(node, turn).stream().filter(available::contains).count();
    return taken == 0
        || (pause == null && (unavailable.isEmpty() || unavailable.size() + taken <= limit));
  }

  /** Why the turn may not begin; empty if it may. */
  public String obstacle(String node, Turn turn) {
    if (admits(node, turn)) {
      return "";
    }
    if (pause != null) {
      return "restarts are paused for " + pause.decision();
    }
    int more = unavailable.size() - NAMED;
    return "%s may have %d of %d instances unavailable, and %s%s"
        .formatted(
            service,
            limit,
            instances(),
            String.join(", ", unavailable.values().stream().limit(NAMED).toList()),
            more > 0 ? ", and " + more + " more are unavailable" : "");
  }

  /** The number of instances, with those that have left the catalog during their turn. */
  public int instances() {
    return available.size() + unavailable.size();
  }

  public int unavailable() {
    return unavailable.size();
  }

  public int limit() {
    return limit;
  }
}
