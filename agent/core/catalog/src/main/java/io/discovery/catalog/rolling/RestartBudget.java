package io.discovery.catalog.rolling;

import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.expected.Expectations;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.InstanceSelection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How many instances of a service may be unavailable at once, and which ones are. An instance is
 * unavailable while it is critical, out of service, in a turn that holds its slot, or on a machine
 * whose agent was stopped.
 *
 * <p>An instance that serves nobody is exempt from the budget, so that a repair arrives. One that
 * is critical may still have clients: through the protect threshold, or because it has only failed
 * during the Puppet run that asks for its turn.
 */
public final class RestartBudget {
  /**
   * Key in the meta of services for the limit. The lowest limit of all instances applies; without
   * the key, that of an instance is 1.
   */
  public static final String KEY = "max_unavailable";

  /** A number of instances, or a percentage of them. */
  public static final String LIMIT = "[1-9][0-9]{0,5}|(?:[1-9][0-9]?|100)%";

  /** The highest number that {@link #LIMIT} matches. */
  public static final int MAX_LIMIT = 999_999;

  /** The obstacle of a turn for which {@link #isOutdated} holds. */
  public static final String OUTDATED =
      "the Puppet catalog was compiled before a failed turn ended, so it may still contain the"
          + " cause of that failure";

  private static final Pattern LIMIT_PATTERN = Pattern.compile(LIMIT);
  private static final int PERCENT = 100;
  private static final int NAMED = 3;

  private final String service;
  private final boolean guarded;
  private final RollingState.@Nullable Pause pause;
  private final boolean allowed;
  private final long repairedMillis;
  private final boolean protects;
  private final Set<InstanceKey> available = new HashSet<>();
  private final Set<InstanceKey> critical = new HashSet<>();
  private final Set<InstanceKey> inService = new HashSet<>();
  private final Set<InstanceKey> holders = new HashSet<>();

  /** Each with a clause that says why; those that hold slots come first. */
  private final Map<InstanceKey, String> unavailable = new LinkedHashMap<>();

  private final int limit;

  /** Counts the instances of a service. */
  public RestartBudget(Snapshot state, String service) {
    this.service = service;
    guarded = state.featureLevel() >= FeatureLevel.GUARDED_CHANGES;
    pause = state.rolling().pauseOf(service);
    BudgetState budgets = state.rolling().budgets();
    allowed = budgets.allowanceOf(service, state.clusterTime()) != null;
    repairedMillis = budgets.repairs().getOrDefault(FoldedNames.fold(service), 0L);
    for (String node : state.rolling().holding()) {
      RollingState.NodeTurns holder = state.rolling().of(node);
      holder.turns().stream()
          .filter(turn -> turn.state().holds())
          .forEach(turn -> hold(holder.node(), turn));
    }
    List<Instance> instances = state.registry().instances(service);
    protects = InstanceSelection.of(instances, /* onlyPassing= */ false).protects();
    Set<String> limits = new HashSet<>();
    for (Instance each : instances) {
      count(each);
      limits.add(each.service().value().meta().getOrDefault(KEY, ""));
    }
    for (BudgetState.Stopped each : budgets.stopped().values()) {
      if (each.left() && !each.isExpired(state.clusterTime())) {
        keys(each.node(), each.instances())
            .forEach(key -> unavailable.putIfAbsent(key, each.node() + " was stopped"));
      }
    }
    Expectations.stopped(state, service)
        .forEach(each -> unavailable.putIfAbsent(each.key(), each.node().name() + " was stopped"));
    // Clients of the catalog API may write any text.
    limit =
        limits.stream()
            .filter(text -> guarded || LIMIT_PATTERN.matcher(text).matches())
            .mapToInt(text -> LIMIT_PATTERN.matcher(text).matches() ? limit(text, instances()) : 1)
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
    } else {
      inService.add(key);
    }
    if (instance.status() == CheckStatus.CRITICAL) {
      critical.add(key);
      unavailable.putIfAbsent(key, node + " is critical");
    }
    if (!unavailable.containsKey(key)) {
      available.add(key);
    }
  }

  /** Counts the instances of a turn as unavailable. */
  void hold(String node, Turn turn) {
    for (InstanceKey key : keys(node, turn.instances())) {
      available.remove(key);
      holders.add(key);
      unavailable.putIfAbsent(key, node + doing(turn));
    }
  }

  private static String doing(Turn turn) {
    Turn.Request request = turn.request();
    boolean ofPuppet = turn.admission().compiledMillis() > 0;
    if (turn.state() == Turn.State.FAILED) {
      return (ofPuppet ? " has failed its turn (" : " has not come back from its restart (")
          + request.problem()
          + ")";
    }
    if (request.reboot()) {
      return " reboots";
    }
    return ofPuppet ? " has its turn" : " restarts";
  }

  private List<InstanceKey> keys(String node, Map<String, String> names) {
    String folded = FoldedNames.fold(service);
    return names.entrySet().stream()
        .filter(each -> FoldedNames.fold(each.getValue()).equals(folded))
        .map(each -> new InstanceKey(FoldedNames.fold(node), each.getKey()))
        .toList();
  }

  /** Whether the turn may begin. */
  boolean admits(String node, Turn turn) {
    List<InstanceKey> own = keys(node, turn.instances());
    if (!guarded) {
      long taken = own.stream().filter(available::contains).count();
      return taken == 0
          || (pause == null && (unavailable.isEmpty() || unavailable.size() + taken <= limit));
    }
    List<InstanceKey> serving = own.stream().filter(key -> serves(key, turn)).toList();
    return allowed
        || serving.isEmpty()
        || (pause == null && !isOutdated(node, turn) && fits(own, serving));
  }

  /** The ids of the instances of a waiting turn that need no slot. */
  List<String> exempt(String node, Turn turn) {
    return keys(node, turn.instances()).stream()
        .filter(key -> !serves(key, turn))
        .map(InstanceKey::serviceId)
        .toList();
  }

  private boolean serves(InstanceKey key, Turn turn) {
    return inService.contains(key)
        && (turn.request().run().served().contains(key.serviceId())
            || (!holders.contains(key) && (protects || !critical.contains(key))));
  }

  /**
   * A turn that takes more instances than the limit fits while all others are available. Instances
   * that are critical already compete only with other turns: otherwise a pool that fails as a whole
   * could never be repaired.
   */
  private boolean fits(List<InstanceKey> own, List<InstanceKey> serving) {
    Set<InstanceKey> counted = critical.containsAll(serving) ? holders : unavailable.keySet();
    long others = counted.size() - own.stream().filter(counted::contains).count();
    return others == 0 || others + own.size() <= limit;
  }

  /** Whether a turn that has its slots would still get them, apart from a pause. */
  public boolean stillAdmits(String node, Turn turn) {
    List<InstanceKey> own = keys(node, turn.instances());
    List<InstanceKey> serving =
        own.stream().filter(key -> !turn.admission().exempt().contains(key.serviceId())).toList();
    return !guarded || allowed || serving.isEmpty() || fits(own, serving);
  }

  /**
   * Whether a waiting turn has a catalog from before the last repair. That may be the catalog which
   * has made the repair necessary.
   */
  public boolean isOutdated(String node, Turn turn) {
    long compiled = turn.admission().compiledMillis();
    return compiled > 0
        && compiled < repairedMillis
        && !allowed
        && keys(node, turn.instances()).stream().anyMatch(key -> serves(key, turn));
  }

  /** Whether an operator accepts an outage. */
  public boolean isAllowed() {
    return allowed;
  }

  /** Whether the service has this instance, if only in a turn. */
  public boolean has(String node, String id) {
    InstanceKey key = new InstanceKey(FoldedNames.fold(node), id);
    return available.contains(key) || unavailable.containsKey(key);
  }

  /** Why the turn may not begin; empty if it may. */
  public String obstacle(String node, Turn turn) {
    if (admits(node, turn)) {
      return "";
    }
    if (pause != null) {
      return "restarts are paused for " + pause.decision();
    }
    List<InstanceKey> own = keys(node, turn.instances());
    if (isOutdated(node, turn) && fits(own, own)) {
      return OUTDATED;
    }
    int more = unavailable.size() - NAMED;
    return "%s is allowed to have %d of %d instances unavailable, and %s%s"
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
