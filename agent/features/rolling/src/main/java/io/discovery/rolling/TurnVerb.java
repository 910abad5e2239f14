package io.discovery.rolling;

import io.discovery.api.http.PercentEncoding;
import io.discovery.catalog.acl.AclToken;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.InstanceIds;
import io.discovery.rolling.TurnClient.Postponed;
import io.discovery.rolling.TurnClient.Undecided;
import io.discovery.rolling.core.LocalTurn.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and steps of the commands that take a turn. */
abstract class TurnVerb extends ApiVerb {
  /** For the catalog to show a drain, and for the other servers to allow a reboot. */
  static final Duration SETTLING = Duration.ofSeconds(20);

  /** {@code EX_TEMPFAIL} of sysexits.h. */
  static final int POSTPONED = 75;

  /** A slot that is free is granted within this time. */
  private static final Duration PROMPT = Duration.ofSeconds(1);

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** The first machine of a rollout finds the faults that take a while to show. */
  private static final Duration FIRST_MIN_HEALTHY = Duration.ofSeconds(60);

  private static final Duration MIN_HEALTHY = Duration.ofSeconds(10);

  @Option(
      names = "-service",
      paramLabel = "<name>",
      description = "Service that the turn is for, or id of one of its instances; may be repeated.")
  private List<String> services = new ArrayList<>();

  @Option(
      names = "-wait",
      paramLabel = "<duration>",
      defaultValue = "5m",
      description = "How long to wait for a slot; default 5m.")
  private Duration wait;

  @Option(
      names = "-grace",
      paramLabel = "<duration>",
      defaultValue = "10s",
      description = "Time for clients to leave the drained instance; default 10s.")
  private Duration grace;

  @Option(
      names = "-timeout",
      paramLabel = "<duration>",
      description =
          "Time limit for the command. The checks then get the same time to pass;"
              + " default 5m, or 15m with -reboot.")
  private @Nullable Duration timeout;

  @Option(
      names = "-min-healthy",
      paramLabel = "<duration>",
      description =
          "How long the instance must stay healthy with traffic; default 60s for the first machine"
              + " of a rollout, 10s for the others.")
  private @Nullable Duration minHealthy;

  @Option(
      names = "-without-leader",
      description =
          "Proceeds without a slot if the agent or the servers cannot handle the request, for"
              + " example when there is no leader.")
  private boolean withoutLeader;

  @Mixin private RollingControl.Why why;

  /** Puppet runs these commands as root and has no token. */
  @Override
  protected String defaultToken() {
    return AclToken.LOCAL_SECRET;
  }

  final List<String> services() {
    return services;
  }

  /** Replaces the names of services by the ids of their instances on this machine. */
  final void resolveServices() {
    services =
        services.stream()
            .flatMap(it -> InstanceIds.all(client(), "", it).stream())
            .distinct()
            .toList();
  }

  Duration defaultTimeout() {
    return TIMEOUT;
  }

  final Duration timeout() {
    return Objects.requireNonNullElse(timeout, defaultTimeout());
  }

  private Duration firstMinHealthy() {
    return Objects.requireNonNullElse(minHealthy, FIRST_MIN_HEALTHY);
  }

  /** The options as the parameters of a request. */
  final String query() {
    return services.stream()
            .map(id -> PercentEncoding.target("service={}&", id))
            .collect(Collectors.joining())
        + "grace=%sms&timeout=%sms&first-min-healthy=%sms&min-healthy=%sms&"
            .formatted(
                grace.toMillis(),
                timeout().toMillis(),
                firstMinHealthy().toMillis(),
                Objects.requireNonNullElse(minHealthy, MIN_HEALTHY).toMillis())
        + why.query();
  }

  /**
   * Returns when the command may begin or go on.
   *
   * @param begin the route that begins the turn, unless it has begun
   * @param drain whether a turn that has no drain needs one now
   */
  final void prepare(TurnClient turn, String begin, boolean drain) {
    try {
      if (!turn.hasBegun()) {
        turn.begin(begin);
        awaitGrant(turn);
      }
      awaitGrace(turn, drain);
    } catch (Undecided e) {
      if (!withoutLeader) {
        throw e;
      }
      show("Going on without a slot: " + e.getMessage());
      if (!turn.hasBegun()) {
        return;
      }
      turn.step("force");
      awaitGrace(turn, drain);
    }
    turn.step("start");
    if (turn.phase() != Phase.RUNNING || !turn.turn().problem().isEmpty()) {
      throw new Postponed(turn.problemOr("the slot was lost"));
    }
  }

  private void awaitGrant(TurnClient turn) {
    String first = firstObstacle(turn);
    if (turn.phase() == Phase.WAITING) {
      if (!first.isEmpty()) {
        // By this word, the Puppet module knows that conditions may have changed meanwhile.
        show("Waiting: " + first);
      }
      // Without an obstacle, the servers have only just become able to decide.
      turn.awaitEndOf(
          Phase.WAITING,
          first.isEmpty() && wait.compareTo(SETTLING) < 0
              ? PROMPT.multipliedBy(3)
              : wait.plus(PROMPT));
    }
    if (turn.phase() == Phase.WAITING) {
      String obstacle = turn.obstacle();
      turn.renew();
      if (turn.phase() == Phase.WAITING) {
        throw new Postponed(
            obstacle.isEmpty() ? "no slot was granted; see the agent's log" : obstacle);
      }
    }
    turn.turn()
        .alone()
        .forEach(id ->
            show(
                id
                    + " is the only instance of its service that can take its traffic, so it is"
                    + " not drained."));
  }

  /** Asks often, so that even a short wait is noticed. Empty if the servers name none promptly. */
  private static String firstObstacle(TurnClient turn) {
    String obstacle = "";
    long end = System.nanoTime() + PROMPT.toNanos();
    while (obstacle.isEmpty() && turn.phase() == Phase.WAITING && end - System.nanoTime() > 0) {
      turn.awaitEndOf(Phase.WAITING, PROMPT.dividedBy(10));
      obstacle = turn.phase() == Phase.WAITING ? turn.obstacle() : "";
    }
    return obstacle;
  }

  private void awaitGrace(TurnClient turn, boolean drain) {
    if (drain) {
      turn.step("drain");
    }
    turn.awaitEndOf(Phase.DRAINING, grace.plus(SETTLING));
    if (turn.phase() == Phase.DRAINING && turn.isDrained()) {
      show(
          "Waiting until rendered files no longer list the instance, and the programs that read"
              + " them have reloaded.");
      turn.awaitEndOf(Phase.DRAINING, grace.plus(TemplateWait.LONGEST));
    }
    if (turn.phase() == Phase.DRAINING) {
      throw new Undecided("the servers have not confirmed that the instance is drained");
    }
  }

  /** Tells the agent that the command gives up. */
  static void giveUp(TurnClient turn) {
    if (turn.hasBegun()) {
      try {
        turn.step("postpone");
      } catch (Undecided | ApiException e) {
        // The agent does the same when it no longer hears from this command.
      }
    }
  }

  /** Ends the command, which has changed nothing. */
  final void postpone(TurnClient turn, String reason) {
    giveUp(turn);
    warn("Postponed: " + reason);
    setExitStatus(POSTPONED);
  }

  /** Waits until the instances have proved healthy, or have failed to. */
  final void awaitProof(TurnClient turn) {
    // A result that fails once begins the proof again.
    turn.awaitEndOf(
        Phase.CHECKING, timeout().plus(firstMinHealthy().multipliedBy(2)).plus(SETTLING));
  }
}
