package io.discovery.rolling.core;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.rolling.part.Doubt;
import io.discovery.rolling.part.RestartBudget;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the catalog says about the turns of one node.
 *
 * @param index rises with every change of the turns, of the node, and of the services of a turn
 *     that has its slots
 * @param supported false until a new cluster has agreed on its feature level
 * @param guarded the same, for agents of 0.6.0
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
   * @param alone ids of the instances whose clients no other instance can take
   * @param drained whether its other instances are out of service
   * @param refusal why the turn should be postponed; empty if nothing says so. It names no other
   *     node, which the reader may not be allowed to know.
   * @param allowed whether an operator accepts an outage of all its services
   * @param proved digests of the changes after which other machines stayed healthy in this rollout
   * @param binding the doubts that fail the turn
   * @param assessment as the catalog has it
   */
  public record Seen(
      String id,
      Turn.State state,
      List<String> alone,
      boolean drained,
      String refusal,
      boolean allowed,
      List<String> proved,
      List<Doubt> binding,
      Turn.@Nullable Assessment assessment) {
    public Seen {
      proved = List.copyOf(proved);
      alone = List.copyOf(alone);
      binding = List.copyOf(binding);
    }

    boolean shows(Turn.@Nullable Request request) {
      return request != null
          && state == request.state()
          && (assessment == null || assessment.equals(request.run().assessment()));
    }
  }

  /** The topics whose changes raise the index. */
  public static List<Topic> topics(Snapshot state, String node) {
    List<Topic> topics =
        new ArrayList<>(List.of(new RollingState.TurnsOf(node), new Topic.OfNode(node)));
    RollingState.in(state).of(node).turns().stream()
        .filter(turn -> turn.state().holds())
        .flatMap(turn -> turn.instances().values().stream())
        .distinct()
        .forEach(service -> topics.add(new Topic.OfService(service)));
    return topics;
  }

  /** Reads the turns of a node. */
  public static CatalogTurns of(Snapshot state, String node) {
    RollingState.NodeTurns own = RollingState.in(state).of(node);
    return new CatalogTurns(
        topics(state, node).stream().mapToLong(state::indexOf).max().orElseThrow(),
        state.featureLevel() > 0,
        state.featureLevel() > 0,
        own.version(),
        own.turns().stream()
            .filter(turn -> turn.state() != Turn.State.DONE)
            .map(turn -> seen(state, FoldedNames.fold(node), turn))
            .toList());
  }

  private static Seen seen(Snapshot state, String node, Turn turn) {
    List<String> alone = new ArrayList<>();
    boolean drained = true;
    for (String id : turn.state().holds() ? turn.request().serviceIds() : List.<String>of()) {
      String service = turn.instances().get(id);
      List<Instance> all = service == null ? List.of() : state.registry().instances(service);
      List<Instance> own =
          all.stream()
              .filter(each -> FoldedNames.fold(each.node().value().name()).equals(node))
              .filter(each -> each.service().value().id().equals(id))
              .toList();
      if (!own.isEmpty() && !hasSubstitute(state, all, node, turn)) {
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
        turn.state() == Turn.State.HELD ? proved(state, node, turn) : List.of(),
        binding(state, turn, budgets.stream().anyMatch(it -> it.hasOthers(node))),
        turn.request().run().assessment());
  }

  /** The removal of the other machines repairs no fault that has failed the turn. */
  private static List<Doubt> binding(Snapshot state, Turn turn, boolean hasOthers) {
    List<Doubt> accepted = RollingState.in(state).budgets().acceptedFor(turn, state.clusterTime());
    List<Doubt> found =
        turn.state() == Turn.State.FAILED && !turn.isLoss() ? turn.doubts() : List.of();
    return Stream.of(Doubt.values())
        .filter(it -> (hasOthers || found.contains(it)) && !accepted.contains(it))
        .toList();
  }

  /** Whether an instance stays in the answers. Of turns at the same time, the latest one does. */
  private static boolean hasSubstitute(Snapshot state, List<Instance> all, String node, Turn turn) {
    InstanceSelection selection = InstanceSelection.of(all, turn.request().run().onlyPassing());
    return all.stream()
        .filter(selection::selects)
        .anyMatch(it -> !mayDrainFirst(state, it, node, turn));
  }

  private static boolean mayDrainFirst(Snapshot state, Instance instance, String node, Turn turn) {
    String on = instance.node().value().name();
    String id = instance.service().value().id();
    return (FoldedNames.fold(on).equals(node) && turn.request().serviceIds().contains(id))
        || RollingState.in(state).of(on).turns().stream()
            .anyMatch(it ->
                it.state() == Turn.State.HELD
                    && it.queued() <= turn.queued()
                    && it.instances().containsKey(id));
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
    return RollingState.in(state).nodes().entrySet().stream()
        .filter(each -> !each.getKey().equals(node))
        .flatMap(each -> each.getValue().turns().stream())
        .filter(Turn::isProof)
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
            .map(it ->
                new Seen(
                    it.id(),
                    it.state(),
                    it.alone(),
                    it.drained() && !ids.contains(it.id()),
                    it.refusal(),
                    it.allowed(),
                    it.proved(),
                    it.binding(),
                    it.assessment()))
            .toList();
    return new CatalogTurns(index, supported, guarded, version, changed);
  }

  @Nullable Seen find(String id) {
    return turns.stream().filter(turn -> turn.id().equals(id)).findFirst().orElse(null);
  }
}
