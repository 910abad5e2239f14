package io.discovery.rolling.core;

import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.rolling.RestartBudget;
import io.discovery.catalog.rolling.RollingState;
import io.discovery.catalog.rolling.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the catalog says about the turns of one node.
 *
 * @param index rises with every change of the turns, of the node, and of the services of a turn
 *     that has its slots
 * @param supported whether all servers know rolling restarts
 * @param guarded whether they also know {@link FeatureLevel#GUARDED_CHANGES}
 * @param turns without those that are done
 */
public record CatalogTurns(
    long index, boolean supported, boolean guarded, long version, List<Seen> turns) {
  /** Most digests that a turn is told. A change that is not among them gets the longer proof. */
  private static final int MAX_PROVED = 16;

  public CatalogTurns {
    turns = List.copyOf(turns);
  }

  /**
   * An open turn.
   *
   * @param alone ids of the instances that their service has no other of
   * @param drained whether its other instances are out of service
   * @param refusal why the turn should be postponed; empty if nothing says so. It names no other
   *     node, which the reader may not be allowed to know.
   * @param allowed whether an operator accepts an outage of all its services
   * @param proved digests of the changes that other machines have proved in this rollout
   */
  public record Seen(
      String id,
      Turn.State state,
      List<String> alone,
      boolean drained,
      String refusal,
      boolean allowed,
      List<String> proved) {
    public Seen {
      proved = List.copyOf(proved);
      alone = List.copyOf(alone);
    }
  }

  /** The topics whose changes raise the index. */
  public static List<Topic> topics(Snapshot state, String node) {
    List<Topic> topics = new ArrayList<>(List.of(new Topic.TurnsOf(node), new Topic.OfNode(node)));
    state.rolling().of(node).turns().stream()
        .filter(turn -> turn.state() == Turn.State.HELD)
        .flatMap(turn -> turn.instances().values().stream())
        .distinct()
        .forEach(service -> topics.add(new Topic.OfService(service)));
    return topics;
  }

  /** Reads the turns of a node. */
  public static CatalogTurns of(Snapshot state, String node) {
    RollingState.NodeTurns own = state.rolling().of(node);
    return new CatalogTurns(
        topics(state, node).stream().mapToLong(state::indexOf).max().orElseThrow(),
        state.featureLevel() >= FeatureLevel.ROLLING,
        state.featureLevel() >= FeatureLevel.GUARDED_CHANGES,
        own.version(),
        own.turns().stream()
            .filter(turn -> turn.state() != Turn.State.DONE)
            .map(turn -> seen(state, FoldedNames.fold(node), turn))
            .toList());
  }

  private static Seen seen(Snapshot state, String node, Turn turn) {
    List<String> alone = new ArrayList<>();
    boolean drained = true;
    for (String id :
        turn.state() == Turn.State.HELD ? turn.request().serviceIds() : List.<String>of()) {
      String service = turn.instances().get(id);
      List<Instance> all = service == null ? List.of() : state.registry().instances(service);
      List<Instance> own =
          all.stream()
              .filter(each -> FoldedNames.fold(each.node().value().name()).equals(node))
              .filter(each -> each.service().value().id().equals(id))
              .toList();
      if (all.size() == 1 && own.size() == 1) {
        alone.add(id);
      } else {
        drained &= own.stream().allMatch(InstanceSelection::isOutOfService);
      }
    }
    List<RestartBudget> budgets =
        new TreeSet<>(turn.instances().values())
            .stream().map(service -> new RestartBudget(state, service)).toList();
    return new Seen(
        turn.request().id(),
        turn.state(),
        alone,
        drained,
        refusal(budgets, node, turn),
        !budgets.isEmpty() && budgets.stream().allMatch(RestartBudget::isAllowed),
        turn.state() == Turn.State.HELD ? proved(state, node, turn) : List.of());
  }

  private static String refusal(List<RestartBudget> budgets, String node, Turn turn) {
    if (turn.state() == Turn.State.HELD
        && !budgets.stream().allMatch(it -> it.stillAdmits(node, turn))) {
      return "another instance has become unavailable since the slot was granted";
    }
    return turn.state() == Turn.State.WAITING
            && budgets.stream().anyMatch(it -> it.isOutdated(node, turn))
        ? RestartBudget.OUTDATED
        : "";
  }

  private static List<String> proved(Snapshot state, String node, Turn turn) {
    return state.rolling().nodes().entrySet().stream()
        .filter(each -> !each.getKey().equals(node))
        .flatMap(each -> each.getValue().turns().stream())
        .filter(other -> other.state() == Turn.State.DONE)
        .filter(other -> turn.instances().values().stream().anyMatch(other::concerns))
        .map(other -> other.request().run().digest())
        .distinct()
        .limit(MAX_PROVED)
        .toList();
  }

  /** The same view, in which the instances of these turns still have traffic. */
  public CatalogTurns withoutDrains(Set<String> ids) {
    List<Seen> changed =
        turns.stream()
            .map(
                it ->
                    new Seen(
                        it.id(),
                        it.state(),
                        it.alone(),
                        it.drained() && !ids.contains(it.id()),
                        it.refusal(),
                        it.allowed(),
                        it.proved()))
            .toList();
    return new CatalogTurns(index, supported, guarded, version, changed);
  }

  @Nullable Seen find(String id) {
    return turns.stream().filter(turn -> turn.id().equals(id)).findFirst().orElse(null);
  }
}
