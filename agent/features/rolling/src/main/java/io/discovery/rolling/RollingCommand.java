package io.discovery.rolling;

import io.discovery.catalog.AclToken;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Deadline;
import io.discovery.command.RestartLock;
import io.discovery.document.Durations;
import io.discovery.localstate.rolling.LocalTurn.Phase;
import io.discovery.rolling.TurnClient.Postponed;
import io.discovery.rolling.TurnClient.Undecided;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rolling}: runs a restart in this machine's turn. */
@Command(
    name = "rolling",
    customSynopsis = {
      "discovery rolling [OPTIONS] -service <id> -- COMMAND...",
      "       discovery rolling [OPTIONS] -reboot [-- COMMAND...]",
      "       discovery rolling status|pause|resume|release ..."
    },
    subcommands = {
      RollingControl.Status.class,
      RollingControl.Pause.class,
      RollingControl.Resume.class,
      RollingControl.Release.class
    },
    description = {
      "Restarts a service, or reboots, when the other machines can spare this one.",
      "Waits for a slot, drains the instance, runs the command after the grace period, and waits"
          + " until the checks pass on new results. An instance that does not come back keeps its"
          + " slot.",
      "Exits with 0 after a completed turn or once the reboot has begun, with 75 if the restart was"
          + " postponed, and with 1 if it has failed."
    })
public final class RollingCommand extends ApiVerb {
  /** {@code EX_TEMPFAIL} of sysexits.h. */
  private static final int POSTPONED = 75;

  /** A slot that is free is granted within this time. */
  private static final Duration PROMPT = Duration.ofSeconds(1);

  /** For the catalog to show a drain, and for the other servers to allow a reboot. */
  private static final Duration SETTLING = Duration.ofSeconds(20);

  private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration REBOOT_TIMEOUT = Duration.ofMinutes(15);

  @Option(
      names = "-service",
      paramLabel = "<id>",
      description = "Id of a service that the command restarts; may be repeated.")
  private List<String> services = new ArrayList<>();

  @Option(
      names = "-reboot",
      description = "Takes the slots of all services. The default command is systemctl reboot.")
  private boolean reboot;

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
      description = "Limit for the command, and again for the checks; default 5m, 15m for -reboot.")
  private @Nullable Duration timeout;

  @Option(
      names = "-without-leader",
      description = "Restarts anyway if neither the agent nor the servers can decide.")
  private boolean withoutLeader;

  @Mixin private RollingControl.Why why;

  @Parameters(paramLabel = "COMMAND", description = "The program and its arguments, after --.")
  private List<String> command = new ArrayList<>();

  /** Puppet runs this command as root and has no token. */
  @Override
  protected String defaultToken() {
    return AclToken.LOCAL_SECRET;
  }

  /** Operators often add options after the only argument of a subcommand. */
  @Override
  protected void configure(CommandLine parser) {
    parser.getSubcommands().values().forEach(each -> each.setStopAtPositional(false));
  }

  @Override
  protected void run() throws InterruptedException {
    if (reboot != services.isEmpty() || (!reboot && command.isEmpty())) {
      throw usageError("Write -service ID -- COMMAND, or -reboot, or name a subcommand.");
    }
    TurnClient turn = new TurnClient(client());
    try {
      prepare(turn);
    } catch (Postponed | Undecided e) {
      postpone(turn, String.valueOf(e.getMessage()));
      return;
    }
    String failure = execute();
    if (turn.hasBegun()) {
      finish(turn, failure);
    } else if (!failure.isEmpty()) {
      throw new ApiException(failure);
    }
  }

  /** Returns when the command may run. */
  private void prepare(TurnClient turn) {
    try {
      turn.begin(query());
      awaitGrant(turn);
      awaitGrace(turn);
    } catch (Undecided e) {
      if (!withoutLeader) {
        throw e;
      }
      show("Restarting without a slot: " + e.getMessage());
      if (!turn.hasBegun()) {
        return;
      }
      turn.step("force");
      awaitGrace(turn);
    }
    turn.step("start");
    if (turn.phase() != Phase.RUNNING) {
      throw new Postponed(
          turn.turn().problem().isEmpty() ? "the slot was lost" : turn.turn().problem());
    }
    if (reboot && client().self().config().server()) {
      keepQuorum();
    }
  }

  private String query() {
    return (reboot ? "reboot&" : "")
        + services.stream()
            .map(id -> ApiClient.path("service={}&", id))
            .collect(Collectors.joining())
        + "grace=%sms&timeout=%sms&".formatted(grace.toMillis(), timeout().toMillis())
        + why.query();
  }

  private Duration timeout() {
    return Objects.requireNonNullElse(timeout, reboot ? REBOOT_TIMEOUT : RESTART_TIMEOUT);
  }

  private void awaitGrant(TurnClient turn) {
    turn.awaitEndOf(Phase.WAITING, PROMPT);
    if (turn.phase() == Phase.WAITING) {
      String obstacle = turn.obstacle();
      if (!obstacle.isEmpty()) {
        show("Waiting: " + obstacle);
      }
      // Without an obstacle, the servers have only just become able to decide.
      turn.awaitEndOf(
          Phase.WAITING,
          obstacle.isEmpty() && wait.compareTo(SETTLING) < 0 ? PROMPT.multipliedBy(3) : wait);
    }
    if (turn.phase() == Phase.WAITING) {
      String obstacle = turn.obstacle();
      throw new Postponed(
          obstacle.isEmpty() ? "no slot was granted; see the agent's log" : obstacle);
    }
    turn.turn().alone().forEach(id -> show(id + " is the only instance of its service."));
  }

  private void awaitGrace(TurnClient turn) {
    turn.awaitEndOf(Phase.DRAINING, grace.plus(SETTLING));
    if (turn.phase() == Phase.DRAINING) {
      throw new Undecided("the servers do not show the drain");
    }
  }

  /** The lock stays until its session expires; by then the others see that this server is down. */
  private void keepQuorum() {
    RestartLock lock = new RestartLock(client(), new Deadline(SETTLING), out());
    if (!lock.await()) {
      lock.end();
      throw new Postponed(lock.waitsFor());
    }
  }

  private void postpone(TurnClient turn, String reason) {
    if (turn.hasBegun()) {
      try {
        turn.step("postpone");
      } catch (Undecided | ApiException e) {
        // The agent does the same when it no longer hears from this command.
      }
    }
    warn("Postponed: " + reason);
    setExitStatus(POSTPONED);
  }

  /** Runs the command; returns how it has failed, or an empty text. */
  private String execute() throws InterruptedException {
    List<String> words = command.isEmpty() ? List.of("systemctl", "reboot") : command;
    out().flush();
    try {
      Process process = new ProcessBuilder(words).inheritIO().start();
      if (!process.waitFor(timeout())) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        return "The command was killed after " + Durations.format(timeout()) + ".";
      }
      return process.exitValue() == 0
          ? ""
          : "The command has exited with " + process.exitValue() + ".";
    } catch (IOException e) {
      return e.getMessage() + ".";
    }
  }

  private void finish(TurnClient turn, String failure) {
    // The agent may be stopped already, and needs no word: it knows the next boot.
    if (reboot && failure.isEmpty()) {
      println("The machine reboots. It keeps its slots until its services are healthy again.");
      return;
    }
    try {
      turn.step(failure.isEmpty() ? "succeed" : "fail");
      turn.awaitEndOf(Phase.CHECKING, timeout().plus(SETTLING));
    } catch (Undecided e) {
      throw new ApiException((failure + " The result is unknown. " + e.getMessage()).strip());
    }
    if (turn.phase() == Phase.DONE && failure.isEmpty()) {
      println("Restarted; the checks pass.");
      return;
    }
    String result =
        switch (turn.phase()) {
          case FAILED -> "The instance has not come back, and keeps its slot until it does: ";
          case DONE -> "The checks pass.";
          default -> "The turn has not completed: ";
        };
    warn((failure + " " + result + turn.turn().problem()).strip());
    failIf(true);
  }
}
