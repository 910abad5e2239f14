package io.discovery.rolling.part;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.rolling.part.TurnGrants.OnNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds turns for which the budget of their service has room: a failed turn stops the rollout, a
 * change begins on one machine, and the primary goes last.
 */
final class RolloutOrder {
  /**
   * How long a primary waits for standbys, to which its change may not apply: a little more than
   * Puppet's default run interval, ms.
   */
  static final long STANDBYS_MILLIS = 35 * 60_000L;

  private final Snapshot state;
  private final String service;
  private final long now;
  private final List<OnNode> holders = new ArrayList<>();
  private final Set<String> standbys = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
  private @Nullable List<Turn> proofs;

  RolloutOrder(Snapshot state, String service, long now) {
    this.state = state;
    this.service = service;
    this.now = now;
  }

  /** The turn of an instance that was broken before says nothing about the change. */
  void addHolder(String node, Turn turn) {
    if (turn.concerns(service) && (turn.isLoss() || !turn.request().run().assessment().wasDown())) {
      holders.add(new OnNode(node, turn));
    }
  }

  void addStandby(String node) {
    standbys.add(node);
  }

  /**
   * Why the turn may not begin; empty if it may.
   *
   * @param unlimited whether all instances may be unavailable
   */
  String obstacle(String node, Turn turn, boolean unlimited) {
    // Of several failed turns the oldest goes on, so that no two wait for each other.
    long ownFailure =
        holders.stream()
            .filter(it -> it.node().equalsIgnoreCase(node))
            .map(OnNode::turn)
            .filter(it -> it.state() == Turn.State.FAILED && !it.isRemoval())
            .mapToLong(Turn::sinceMillis)
            .min()
            .orElse(Long.MAX_VALUE);
    Optional<OnNode> failed =
        failures(node, turn, unlimited)
            .filter(it -> it.turn().sinceMillis() < ownFailure)
            .findFirst();
    if (failed.isPresent()) {
      return "the rollout of %s has stopped, because %s%s"
          .formatted(
              service, failed.get().node(), RestartBudget.doing(service, failed.get().turn()));
    }
    if (!turn.isChange() || ownFailure != Long.MAX_VALUE) {
      return "";
    }
    String narrow = widthObstacle(turn);
    return narrow.isEmpty() ? standbyObstacle(node, turn) : narrow;
  }

  /** Whether another turn has failed since this one got its slots. */
  boolean hasStopped(String node, Turn turn, boolean unlimited) {
    return failures(node, turn, unlimited)
        .anyMatch(it -> it.turn().sinceMillis() > turn.sinceMillis());
  }

  private Stream<OnNode> failures(String node, Turn turn, boolean unlimited) {
    return holders.stream()
        .filter(it -> !it.node().equalsIgnoreCase(node) && stops(it.turn(), turn, unlimited));
  }

  private static boolean stops(Turn other, Turn turn, boolean unlimited) {
    if (other.isLoss()) {
      return turn.mayRepeat(other);
    }
    // A reboot also takes the slots of the services that run on every machine.
    return other.state() == Turn.State.FAILED
        && !(unlimited && (other.request().reboot() || turn.request().reboot()));
  }

  /** Each proof lets one more machine change at the same time. */
  private String widthObstacle(Turn turn) {
    List<String> changing =
        holders.stream()
            .filter(it -> it.turn().isChange() && it.turn().state() == Turn.State.HELD)
            .map(OnNode::node)
            .distinct()
            .toList();
    return changing.isEmpty()
            || (changing.size() <= proofs().size()
                && proofs().stream().anyMatch(it -> covers(it, turn)))
        ? ""
        : ("a change of %s begins on one machine and widens as machines stay healthy,"
                + " and %s has its turn")
            .formatted(service, changing.getFirst());
  }

  /**
   * A catalog that is newer than a proof may have another commit, unless it was asked for before
   * and has the same configuration version, which is the reason of Puppet's turns.
   */
  private static boolean covers(Turn proof, Turn turn) {
    String version = turn.request().reason();
    return turn.admission().compiledMillis() <= proof.sinceMillis()
        || (turn.admission().dueMillis() <= proof.sinceMillis()
            && !version.isEmpty()
            && version.equals(proof.request().reason()));
  }

  private List<Turn> proofs() {
    if (proofs == null) {
      proofs =
          RollingState.in(state).nodes().values().stream()
              .flatMap(it -> it.turns().stream())
              .filter(this::isProof)
              .filter(this::widens)
              .toList();
    }
    return proofs;
  }

  /**
   * Nobody could connect to an instance that was down, so a closed port does not fail its turn. And
   * a catalog from before a repair may be the one that has made the repair necessary.
   */
  private boolean widens(Turn proof) {
    Map<String, Long> repairs = RollingState.in(state).budgets().repairs();
    return state.featureLevel() < FeatureLevel.REPAIRS
        || (proof.admission().exempt().isEmpty()
            && !proof.request().run().served().isEmpty()
            && proof.admission().compiledMillis()
                >= repairs.getOrDefault(FoldedNames.fold(service), 0L));
  }

  private boolean isProof(Turn turn) {
    return turn.isProof() && turn.isChange() && turn.concerns(service);
  }

  private String standbyObstacle(String node, Turn turn) {
    long due = turn.admission().dueMillis();
    if (standbys.contains(node)
        || now - due >= STANDBYS_MILLIS
        || RollingState.in(state).budgets().accepted(service, now).size()
            == Doubt.values().length) {
      return "";
    }
    return standbys.stream()
        .filter(it -> RollingState.in(state).of(it).turns().stream().noneMatch(this::isProof))
        .findFirst()
        .map(it ->
            ("the primary of %s waits up to %d minutes for the standby %s to change first; run"
                    + " Puppet there, or run: %s")
                .formatted(service, STANDBYS_MILLIS / 60_000, it, Doubt.remedy(service)))
        .orElse("");
  }
}
