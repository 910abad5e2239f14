package io.discovery.rolling.part;

import io.discovery.catalog.Part;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.health.ServiceHealth;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.rolling.part.RollingCommands.Decision;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The turns of rolling restarts, and the pauses. The keys are folded names.
 *
 * @param holding the nodes with a turn that holds slots
 * @param waiting the nodes with a turn that waits
 * @param pauses by service; the empty name stands for all
 * @param floor last removal of a node's turns, which is version and index of every absent node
 */
public record RollingState(
    PSortedMap<String, NodeTurns> nodes,
    PSortedSet<String> holding,
    PSortedSet<String> waiting,
    PSortedMap<String, Pause> pauses,
    BudgetState budgets,
    long floor)
    implements Part.State, ServiceHealth.Repairs {
  public static final RollingState EMPTY =
      new RollingState(
          TreePMap.empty(),
          TreePSet.empty(),
          TreePSet.empty(),
          TreePMap.empty(),
          BudgetState.EMPTY,
          0);

  /** Most turns of one node, and most instances that one turn names. */
  public static final int MAX_TURNS = 256;

  /** Longest author, reason or problem, characters. */
  public static final int MAX_TEXT = 512;

  /** Longest allowance, ms: one that is forgotten must not leave a service unguarded. */
  public static final long MAX_ALLOWANCE_MILLIS = 86_400_000;

  static final int MAX_PAUSES = 1024;

  /**
   * The turns of one node.
   *
   * @param version index of the last declaration or release. A grant leaves it as it is.
   * @param index last change of any kind
   */
  public record NodeTurns(String node, long version, long index, List<Turn> turns) {
    public NodeTurns {
      turns = List.copyOf(turns);
    }
  }

  /** The topic of one node's turns. */
  public record TurnsOf(String node) implements Topic.OfPart {
    public TurnsOf {
      node = FoldedNames.fold(node);
    }

    @Override
    public long indexIn(Snapshot snapshot) {
      return in(snapshot).of(node).index();
    }
  }

  /** A pause and the cluster time of its start. */
  public record Pause(Decision decision, long sinceMillis) {}

  /** The turns of a node, also if it has never had one. */
  public NodeTurns of(String node) {
    NodeTurns found = nodes.get(FoldedNames.fold(node));
    return found == null ? new NodeTurns(node, floor, floor, List.of()) : found;
  }

  /** The pause that applies to a service. */
  public @Nullable Pause pauseOf(String service) {
    Pause own = pauses.get(FoldedNames.fold(service));
    return own == null ? pauses.get("") : own;
  }

  /** Whether the node reboots in its turn, and is not overdue at that cluster time. */
  public boolean isRebooting(String node, long now) {
    return of(node).turns().stream()
        .anyMatch(turn ->
            turn.request().reboot()
                && turn.state() == Turn.State.HELD
                && now - turn.sinceMillis() < turn.request().limitMillis());
  }

  @Override
  public boolean isRepairing(String node, String serviceId) {
    return of(node).turns().stream()
        .filter(turn -> turn.state().holds() && turn.isChange())
        .anyMatch(turn ->
            turn.instances().containsKey(serviceId)
                && !turn.request().run().served().contains(serviceId));
  }

  RollingState plus(NodeTurns next) {
    String key = FoldedNames.fold(next.node());
    boolean holds = next.turns().stream().anyMatch(turn -> turn.state().holds());
    boolean waits = next.turns().stream().anyMatch(turn -> turn.state() == Turn.State.WAITING);
    return new RollingState(
        nodes.plus(key, next),
        holds ? holding.plus(key) : holding.minus(key),
        waits ? waiting.plus(key) : waiting.minus(key),
        pauses,
        budgets,
        floor);
  }

  RollingState minus(String key, long index) {
    return new RollingState(
        nodes.minus(key), holding.minus(key), waiting.minus(key), pauses, budgets, index);
  }

  RollingState plus(Pause pause) {
    return with(pauses.plus(FoldedNames.fold(pause.decision().service()), pause));
  }

  RollingState with(PSortedMap<String, Pause> others) {
    return new RollingState(nodes, holding, waiting, others, budgets, floor);
  }

  RollingState with(BudgetState other) {
    return new RollingState(nodes, holding, waiting, pauses, other, floor);
  }

  public RollingState withFloor(long index) {
    return new RollingState(nodes, holding, waiting, pauses, budgets, index);
  }

  static boolean isBounded(Turn.Request of) {
    return of.serviceIds().size() <= MAX_TURNS
        && of.run().served().size() <= MAX_TURNS
        && of.run().resources().size() <= Turn.Run.MAX_RESOURCES
        && Stream.of(
                of.serviceIds(),
                of.run().served(),
                of.run().resources(),
                List.of(of.id(), of.author(), of.reason(), of.problem(), of.run().digest()))
            .flatMap(List::stream)
            .allMatch(text -> text.length() <= MAX_TEXT);
  }

  /** The state in a snapshot. */
  public static RollingState in(Snapshot snapshot) {
    return snapshot.parts().find(RollingState.class, EMPTY);
  }
}
