package io.discovery.rolling;

import io.discovery.catalog.Turn;
import io.discovery.localstate.rolling.CatalogTurns;
import io.discovery.localstate.rolling.LocalTurn;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/** The JSON of {@code /v1/rolling} and {@code /v1/agent/rolling}. */
public interface RollingJson {
  /** The services with a rollout in progress or just over, and the pauses. */
  record StatusJson(List<RolloutJson> rollouts, List<PauseJson> pauses) {}

  /** The restarts of one service. Its turns are the open ones, holders first. */
  record RolloutJson(
      String service,
      String summary,
      int instances,
      int restarted,
      int unavailable,
      int maxUnavailable,
      List<TurnJson> turns) {}

  /**
   * An open turn.
   *
   * @param problem why it has failed, or what holds it up
   */
  record TurnJson(
      String node,
      Turn.State state,
      boolean reboot,
      String author,
      String reason,
      String since,
      String problem) {}

  /** A pause; its service is empty if it applies to all. */
  record PauseJson(String service, String author, String reason, String since) {}

  /**
   * The turns of one node.
   *
   * @param obstacles what holds up a turn, by its id
   */
  record NodeJson(CatalogTurns catalog, Map<String, String> obstacles) {}

  /** A turn of the agent that answers. */
  record LocalTurnJson(
      String id,
      List<String> services,
      boolean reboot,
      LocalTurn.Phase phase,
      List<String> alone,
      String since,
      String problem) {
    static LocalTurnJson of(LocalTurn turn) {
      LocalTurn.Order order = turn.order();
      return new LocalTurnJson(
          order.id(),
          order.serviceIds(),
          order.reboot(),
          turn.phase(),
          turn.alone(),
          time(order.requestedAt()),
          turn.problem());
    }
  }

  /** A time in ms since the epoch, to the second. */
  static String time(long millis) {
    return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
