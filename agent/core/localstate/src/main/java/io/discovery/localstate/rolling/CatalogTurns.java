package io.discovery.localstate.rolling;

import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.Instance;
import io.discovery.catalog.InstanceSelection;
import io.discovery.catalog.RollingState;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Turn;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the catalog says about the turns of one node.
 *
 * @param index rises with every change of the turns or the node
 * @param supported whether all servers know rolling restarts
 * @param turns without those that are done
 */
public record CatalogTurns(long index, boolean supported, long version, List<Seen> turns) {
  public CatalogTurns {
    turns = List.copyOf(turns);
  }

  /**
   * An open turn.
   *
   * @param alone ids of the instances that their service has no other of
   * @param drained whether its other instances are out of service
   */
  public record Seen(String id, Turn.State state, List<String> alone, boolean drained) {
    public Seen {
      alone = List.copyOf(alone);
    }
  }

  /** The topics whose changes raise the index. */
  public static List<Topic> topics(String node) {
    return List.of(new Topic.TurnsOf(node), new Topic.OfNode(node));
  }

  /** Reads the turns of a node. */
  public static CatalogTurns of(Snapshot state, String node) {
    RollingState.NodeTurns own = state.rolling().of(node);
    return new CatalogTurns(
        topics(node).stream().mapToLong(state::indexOf).max().orElseThrow(),
        state.featureLevel() >= FeatureLevel.ROLLING,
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
    return new Seen(turn.request().id(), turn.state(), alone, drained);
  }

  @Nullable Seen find(String id) {
    return turns.stream().filter(turn -> turn.id().equals(id)).findFirst().orElse(null);
  }
}
