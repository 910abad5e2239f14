package io.discovery.rolling;

import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.OwnApi;
import io.discovery.document.text.Phrases;
import io.discovery.rolling.RollingJson.StatusJson;
import io.discovery.rolling.core.LocalTurn;
import io.discovery.rolling.part.Turn;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** The notes of {@code why} about restarts that are pending or have failed. */
record TurnNotes(AgentParts agent, BiConsumer<String, String> note) {
  private static final int MAX_NOTES = 5;
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** Adds this machine's turns. */
  void addOwn(List<LocalTurn> own, String service) {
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
            Phrases.time(turn.order().requestedAt()));
      } else if (concerned && turn.phase() == LocalTurn.Phase.FAILED) {
        failed(agent.node(), turn.order().isChange(), turn.problem());
      }
    }
  }

  /** Adds the turns of other machines. */
  void addOthers(StatusJson status, String service) {
    status.rollouts().stream()
        .filter(each -> each.service().equalsIgnoreCase(service))
        .flatMap(each -> each.turns().stream())
        .filter(each -> !each.node().equalsIgnoreCase(agent.node()))
        .filter(each -> each.state() == Turn.State.PENDING || each.state() == Turn.State.FAILED)
        .limit(MAX_NOTES)
        .forEach(each -> {
          if (each.state() == Turn.State.FAILED) {
            failed(each.node(), each.change(), each.problem());
          } else {
            pending(each.node(), each.reboot(), each.change(), each.since());
          }
        });
  }

  /** Asks a server for the turns of other machines. Without its answer, no note is added. */
  CompletionStage<?> fetchOthers(OwnApi api, String service) {
    return api.find("/v1/rolling/status?stale", StatusJson.class, TIMEOUT)
        .thenAccept(found -> found.ifPresent(status -> addOthers(status, service)));
  }

  private void pending(String node, boolean reboot, boolean change, String since) {
    note.accept(
        change
            ? "Puppet has held a change on %s since %s, so that machine keeps its old configuration"
                .formatted(node, since)
            : "a %s of %s has been pending since %s"
                .formatted(reboot ? "reboot" : "restart", node, since),
        "\"discovery rolling status\" shows the cause, such as another machine's failed turn; to"
            + " try again, rerun Puppet or your \"discovery rolling\" command");
  }

  private void failed(String node, boolean change, String problem) {
    note.accept(
        "%s %s, and keeps its slot (%s)"
            .formatted(
                node,
                change ? "has failed its turn" : "has not come back from its restart",
                problem),
        (change
                ? "revert or correct the commit, and run Puppet on that machine"
                : "repair the instance")
            + "; the other machines then go on");
  }
}
