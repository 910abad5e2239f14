package io.discovery.rolling;

import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.rolling.Turn;
import io.discovery.rolling.core.LocalTurn;
import java.util.List;
import java.util.function.BiConsumer;

/** The notes of {@code why} about restarts that are pending or have failed. */
record TurnNotes(AgentParts agent, BiConsumer<String, String> note) {
  private static final int MAX_NOTES = 5;

  /**
   * Adds this machine's turns, and on a server those of others.
   *
   * @param ofOthers whether the client may read other nodes
   */
  void add(List<LocalTurn> own, String service, boolean ofOthers) {
    for (LocalTurn turn : own) {
      boolean concerned =
          turn.order().serviceIds().stream()
              .map(id -> agent.local().view().services().get(id))
              .anyMatch(each -> each != null && each.name().equalsIgnoreCase(service));
      if (concerned && turn.phase() == LocalTurn.Phase.PENDING) {
        pending(
            agent.node(),
            turn.order().reboot(),
            turn.order().isChange(),
            turn.order().requestedAt());
      } else if (concerned && turn.phase() == LocalTurn.Phase.FAILED) {
        failed(agent.node(), turn.order().isChange(), turn.problem());
      }
    }
    if (!ofOthers) {
      return;
    }
    Rollouts.turnsOf(agent.state(), service).stream()
        .filter(each -> !each.node().equalsIgnoreCase(agent.node()))
        .filter(each -> each.is(Turn.State.PENDING) || each.is(Turn.State.FAILED))
        .limit(MAX_NOTES)
        .forEach(
            each -> {
              Turn.Request request = each.turn().request();
              boolean change = each.turn().admission().compiledMillis() > 0;
              if (each.is(Turn.State.FAILED)) {
                failed(each.node(), change, request.problem());
              } else {
                pending(each.node(), request.reboot(), change, each.since());
              }
            });
  }

  private void pending(String node, boolean reboot, boolean change, long since) {
    note.accept(
        change
            ? "Puppet has held back a change on %s since %s, so that machine keeps its old configuration"
                .formatted(node, RollingJson.time(since))
            : "a %s of %s has been pending since %s"
                .formatted(reboot ? "reboot" : "restart", node, RollingJson.time(since)),
        "\"discovery rolling status\" shows what holds it up, such as another machine's failed"
            + " turn; the next run of Puppet or of the command tries again");
  }

  private void failed(String node, boolean change, String problem) {
    note.accept(
        "%s %s, and keeps its slot: %s"
            .formatted(
                node,
                change ? "has failed its turn" : "has not come back from its restart",
                problem),
        (change ? "revert or correct the commit, and run Puppet on that machine" : "repair it")
            + "; the other machines then go on");
  }
}
