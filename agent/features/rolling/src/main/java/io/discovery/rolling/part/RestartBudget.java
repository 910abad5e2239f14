package io.discovery.rolling.part;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.InstanceState;
import io.discovery.catalog.registry.MaxUnavailable;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.values.FoldedNames;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How many instances of a service may be unavailable at once, and which ones are. An instance is
 * unavailable while it has failed, is out of service, in a turn that holds its slot, or on a
 * machine whose agent was stopped. A {@link Standby} is available, and {@link Departures} says when
 * an absent machine no longer counts.
 *
 * <p>An instance that serves nobody is exempt from the budget, so that a repair arrives. One that
 * has failed may still have clients: through the protect threshold, or because it has only failed
 * during the Puppet run that asks for its turn. One that is out of service without a failure needs
 * no room in the budget, but its change is no repair: pauses and the {@link RolloutOrder} apply.
 */
public final class RestartBudget {
  /** The obstacle of a turn for which {@link #isOutdated} holds. */
  public static final String OUTDATED =
      "the Puppet catalog was compiled before a failed turn ended, so it may still contain the"
          + " cause of that failure";

  private static final Pattern LIMIT_PATTERN = Pattern.compile(MaxUnavailable.LIMIT);
  private static final int PERCENT = 100;
  private static final int NAMED = 3;

  private final String service;
  private final boolean guarded;
  private final boolean ordered;
  private final boolean onlyFailedAreRepaired;
  private final RolloutOrder order;
  private final RollingState.@Nullable Pause pause;
  private final boolean allowed;
  private final long repairedMillis;
  private final boolean protects;
  private final Set<InstanceKey> available = new HashSet<>();
  private final Set<InstanceKey> failed = new HashSet<>();
  private final Set<InstanceKey> inService = new HashSet<>();
  private final Set<InstanceKey> holders = new HashSet<>();
  private final Registry registry;

  /** Each with a clause that says why; those that hold slots come first. */
  private final Map<InstanceKey, String> unavailable = new LinkedHashMap<>();

  private final int limit;

  /** Counts the instances of a service. */
  public RestartBudget(Snapshot state, String service) {
    this(state, service, state.clusterTime());
  }

  /** The same at a later time, ms since the epoch. The cluster time advances only with writes. */
  public RestartBudget(Snapshot state, String service, long nowMillis) {
    this.service = service;
    registry = state.registry();
    long now = Math.max(nowMillis, state.clusterTime());
    ordered = state.featureLevel() >= FeatureLevel.ROLLOUTS;
    onlyFailedAreRepaired = state.featureLevel() >= FeatureLevel.REPAIRS;
    order = new RolloutOrder(state, service, now);
    guarded = state.featureLevel() >= FeatureLevel.GUARDED_CHANGES;
    pause = RollingState.in(state).pauseOf(service);
    BudgetState budgets = RollingState.in(state).budgets();
    allowed = budgets.allowanceOf(service, now) != null;
    repairedMillis = budgets.repairs().getOrDefault(FoldedNames.fold(service), 0L);
    for (String node : RollingState.in(state).holding()) {
      RollingState.NodeTurns holder = RollingState.in(state).of(node);
      holder.turns().stream()
          .filter(turn -> turn.state().holds() && !Acceptance.isOverdue(turn, now))
          .forEach(turn -> hold(holder.node(), turn));
    }
    List<Instance> instances = state.registry().instances(service);
    boolean onlyPassing = isOnlyPassing(state, instances);
    protects = InstanceSelection.of(instances, onlyPassing).protects();
    Set<String> limits = new HashSet<>();
    Set<String> gone = Departures.gone(state, service, now);
    boolean hasPrimary =
        !holders.isEmpty()
            || instances.stream().anyMatch(it -> it.status() != CheckStatus.CRITICAL);
    for (Instance each : instances) {
      InstanceKey key = count(each, onlyPassing, ordered && hasPrimary && Standby.is(each));
      if (gone.contains(key.node()) && failed.contains(key) && !holders.contains(key)) {
        unavailable.remove(key);
      } else {
        limits.add(each.service().value().meta().getOrDefault(MaxUnavailable.KEY, ""));
      }
    }

    Departures.stopped(state, service).entrySet().stream()
        .filter(it -> !gone.contains(it.getKey().node()))
        .forEach(it -> unavailable.putIfAbsent(it.getKey(), it.getValue() + " is down"));
    // Clients of the catalog API may write any text.
    limit =
        limits.stream()
            .filter(text -> guarded || LIMIT_PATTERN.matcher(text).matches())
            .mapToInt(text -> LIMIT_PATTERN.matcher(text).matches() ? limit(text, instances()) : 1)
            .min()
            .orElse(1);
  }

  /** Only commands may affect the state, so the turns say how the agents' DNS selects. */
  private static boolean isOnlyPassing(Snapshot state, List<Instance> instances) {
    return instances.stream()
        .flatMap(each -> RollingState.in(state).of(each.node().value().name()).turns().stream())
        .anyMatch(turn -> turn.state().isOpen() && turn.request().run().onlyPassing());
  }

  private static int limit(String text, int instances) {
    return text.endsWith("%")
        ? Math.max(1, instances * Integer.parseInt(text.replace("%", "")) / PERCENT)
        : Integer.parseInt(text);
  }

  private InstanceKey count(Instance instance, boolean onlyPassing, boolean standby) {
    String node = instance.node().value().name();
    InstanceKey key = new InstanceKey(FoldedNames.fold(node), instance.service().value().id());
    if (InstanceState.of(instance, onlyPassing) == InstanceState.OUT_OF_SERVICE) {
      unavailable.putIfAbsent(key, node + " is out of service");
    } else {
      inService.add(key);
    }
    if (standby && inService.contains(key)) {
      order.addStandby(node);
    } else if (!InstanceSelection.isHealthy(instance.status(), onlyPassing)) {
      failed.add(key);
      unavailable.putIfAbsent(
          key,
          node + (instance.status() == CheckStatus.CRITICAL ? " is critical" : " has a warning"));
    }
    if (!unavailable.containsKey(key)) {
      available.add(key);
    }
    return key;
  }

  /**
   * Counts the instances of a turn as unavailable. Those that remain after a removal are proved.
   */
  public void hold(String node, Turn turn) {
    order.addHolder(node, turn);
    if (turn.isRemoval()) {
      return;
    }
    for (InstanceKey key : keys(node, turn.instances())) {
      available.remove(key);
      holders.add(key);
      unavailable.putIfAbsent(key, node + doing(service, turn));
    }
  }

  static String doing(String service, Turn turn) {
    Turn.Request request = turn.request();
    boolean ofPuppet = turn.isChange();
    if (turn.state() == Turn.State.FAILED && !turn.doubts().isEmpty()) {
      return " has failed its turn (%s; if that is intended, run: %s)"
          .formatted(request.problem(), Doubt.remedy(service));
    }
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
    return keys(service, node, names);
  }

  static List<InstanceKey> keys(String service, String node, Map<String, String> names) {
    String folded = FoldedNames.fold(service);
    return names.entrySet().stream()
        .filter(each -> FoldedNames.fold(each.getValue()).equals(folded))
        .map(each -> new InstanceKey(FoldedNames.fold(node), each.getKey()))
        .toList();
  }

  /** Whether the turn may begin. */
  boolean admits(String node, Turn turn) {
    if (isRebootOfFailedMachine(node, turn)) {
      return false;
    }
    List<InstanceKey> own = keys(node, turn.instances());
    if (!guarded) {
      long taken = own.stream().filter(available::contains).count();
      return taken == 0
          || (pause == null && (unavailable.isEmpty() || unavailable.size() + taken <= limit));
    }
    return allowed
        || isRepair(node, turn)
        || (pause == null
            && !isOutdated(node, turn)
            && hasRoomFor(node, turn)
            && orderObstacle(node, turn).isEmpty());
  }

  /** The machine may have lost power while it waited. Its outage must not pass for a reboot. */
  private boolean isRebootOfFailedMachine(String node, Turn turn) {
    return onlyFailedAreRepaired
        && turn.request().reboot()
        && Departures.hasFailed(registry.findNode(node));
  }

  private String orderObstacle(String node, Turn turn) {
    return ordered ? order.obstacle(node, turn, limit >= instances()) : "";
  }

  /** The ids of the instances of a waiting turn that need no slot. */
  List<String> exempt(String node, Turn turn) {
    return keys(node, turn.instances()).stream()
        .filter(key -> !serves(key, turn))
        .map(InstanceKey::serviceId)
        .toList();
  }

  private boolean isRepair(String node, Turn turn) {
    return keys(node, turn.instances()).stream()
        .noneMatch(key -> serves(key, turn) || works(key, turn));
  }

  /** Whether the agent says that the instance has not failed. */
  private boolean works(InstanceKey key, Turn turn) {
    return onlyFailedAreRepaired && turn.request().run().served().contains(key.serviceId());
  }

  private boolean serves(InstanceKey key, Turn turn) {
    return inService.contains(key)
        && (turn.request().run().served().contains(key.serviceId())
            || (!holders.contains(key) && (protects || !failed.contains(key))));
  }

  /**
   * A turn that takes more instances than the limit fits while all others are available. Instances
   * that have failed already compete only with other turns: otherwise a pool that fails as a whole
   * could never be repaired.
   */
  private boolean fits(List<InstanceKey> own, List<InstanceKey> serving) {
    Set<InstanceKey> counted = failed.containsAll(serving) ? holders : unavailable.keySet();
    long others = counted.size() - own.stream().filter(counted::contains).count();
    return serving.isEmpty() || others == 0 || others + own.size() <= limit;
  }

  /** Whether a turn that has its slots would still get them, apart from a pause. */
  public boolean stillAdmits(String node, Turn turn) {
    List<InstanceKey> own = keys(node, turn.instances());
    List<InstanceKey> serving =
        own.stream().filter(key -> !turn.admission().exempt().contains(key.serviceId())).toList();
    return !guarded
        || allowed
        || (serving.isEmpty() && own.stream().noneMatch(key -> works(key, turn)))
        || (fits(own, serving) && !(ordered && order.hasStopped(node, turn, limit >= instances())));
  }

  /**
   * Whether a waiting turn has a catalog from before the last repair. That may be the catalog which
   * has made the repair necessary.
   */
  public boolean isOutdated(String node, Turn turn) {
    long compiled = turn.admission().compiledMillis();
    return compiled > 0 && compiled < repairedMillis && !allowed && !isRepair(node, turn);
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

  /** Whether another machine has an instance, which a rollout could reach. */
  public boolean hasOthers(String node) {
    String own = FoldedNames.fold(node);
    return Stream.concat(available.stream(), unavailable.keySet().stream())
        .anyMatch(key -> !key.node().equals(own));
  }

  /** Whether the only obstacle is {@link #OUTDATED}, which another run of Puppet removes. */
  public boolean needsNewCatalog(String node, Turn turn) {
    return pause == null
        && guarded
        && hasRoomFor(node, turn)
        && !admits(node, turn)
        && orderObstacle(node, turn).isEmpty();
  }

  private boolean hasRoomFor(String node, Turn turn) {
    List<InstanceKey> own = keys(node, turn.instances());
    return fits(own, own.stream().filter(key -> serves(key, turn)).toList());
  }

  /** Why the turn may not begin; empty if it may. */
  public String obstacle(String node, Turn turn) {
    if (admits(node, turn)) {
      return "";
    }
    if (isRebootOfFailedMachine(node, turn)) {
      return node + " counts as down, because the other agents do not reach it";
    }
    if (pause != null) {
      return "restarts are paused for " + pause.decision();
    }
    if (guarded && hasRoomFor(node, turn)) {
      String held = orderObstacle(node, turn);
      return held.isEmpty() ? OUTDATED : held;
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
