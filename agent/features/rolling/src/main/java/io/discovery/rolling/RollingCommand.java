package io.discovery.rolling;

import io.discovery.command.ApiException;
import io.discovery.command.ChildProcess;
import io.discovery.command.Deadline;
import io.discovery.command.RestartLock;
import io.discovery.document.Durations;
import io.discovery.rolling.TurnClient.Postponed;
import io.discovery.rolling.TurnClient.Undecided;
import io.discovery.rolling.core.LocalTurn.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rolling}: runs a restart in this machine's turn. */
@Command(
    name = "rolling",
    customSynopsis = {
      "discovery rolling [OPTIONS] -service <name> -- COMMAND...",
      "       discovery rolling [OPTIONS] -reboot [-- COMMAND...]",
      "       discovery rolling status|pause|resume|accept|allow|release|change ..."
    },
    subcommands = {
      RollingControl.Status.class,
      RollingControl.Pause.class,
      RollingControl.Resume.class,
      RollingControl.Accept.class,
      RollingControl.Allow.class,
      RollingControl.Release.class,
      ChangeCommand.class
    },
    description = {
      "Restarts a service or reboots this machine, once enough other instances are available.",
      "Machines take turns to restart. Puppet also takes a turn before a change, to guard a service"
          + " against a bad commit; see docs/operate/rolling.md.",
      "Waits for a slot, drains the instance, runs the command after the grace period, and waits"
          + " until the checks pass again and keep passing under traffic. An instance that does"
          + " not come back keeps its slot.",
      "Exits with 0 after a completed turn or once the reboot has begun, with 75 if the restart was"
          + " postponed, and with 1 if it has failed."
    })
public final class RollingCommand extends TurnVerb {
  private static final Duration REBOOT_TIMEOUT = Duration.ofMinutes(15);

  @Option(
      names = "-reboot",
      description =
          "Takes a turn for a reboot, with a slot for each service of this machine. The default"
              + " command is \"systemctl reboot\".")
  private boolean reboot;

  @Option(
      names = "-dry-run",
      description =
          "With -reboot: only says what the reboot would cost. Exits with 1 if a service would be"
              + " down, and else with 75 if the turn would have to wait.")
  private boolean dryRun;

  @Parameters(paramLabel = "COMMAND", description = "The program and its arguments, after --.")
  private List<String> command = new ArrayList<>();

  @Override
  Duration defaultTimeout() {
    return reboot ? REBOOT_TIMEOUT : super.defaultTimeout();
  }

  /** Operators often add options after the only argument of a subcommand. */
  @Override
  protected void configure(CommandLine parser) {
    parser.getSubcommands().values().forEach(each -> each.setStopAtPositional(false));
  }

  @Override
  protected void run() throws InterruptedException {
    if (reboot != services().isEmpty() || (!reboot && command.isEmpty())) {
      throw usageError("Specify \"-service ID -- COMMAND\", \"-reboot\" or a subcommand.");
    }
    if (dryRun) {
      dryRun();
      return;
    }
    resolveServices();
    TurnClient turn = new TurnClient(client());
    try {
      prepare(turn, "begin?" + (reboot ? "reboot&" : "") + query(), false);
      if (reboot && turn.hasBegun() && client().self().config().server()) {
        keepQuorum();
      }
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

  private void dryRun() {
    if (!reboot) {
      throw usageError("-dry-run needs -reboot.");
    }
    var self = client().self().config();
    RebootCost cost = RebootCost.read(client(), self.nodeName());
    cost.print(out());
    String quorum =
        self.server() ? new RestartLock(client(), new Deadline(SETTLING), out()).obstacle() : "";
    List<String> obstacles =
        Stream.of(cost.obstacle(), quorum).filter(it -> !it.isEmpty()).toList();
    obstacles.forEach(each -> show("It would have to wait: " + each));
    setExitStatus(cost.causesOutage() ? FAILED : obstacles.isEmpty() ? 0 : POSTPONED);
  }

  /** The agent releases the lock after the boot. If it expires, the others see this server down. */
  private void keepQuorum() {
    RestartLock lock = new RestartLock(client(), new Deadline(SETTLING), out());
    if (!lock.await()) {
      lock.end();
      throw new Postponed(lock.waitsFor());
    }
  }

  /** Runs the command; returns how it has failed, or an empty text. */
  private String execute() throws InterruptedException {
    List<String> words = command.isEmpty() ? List.of("systemctl", "reboot") : command;
    out().flush();
    try {
      ChildProcess process = ChildProcess.start(new ChildProcess.Line(words), Map.of(), true);
      if (!process.endsWithin(timeout())) {
        process.stop();
        return "The command was killed after " + Durations.format(timeout()) + ".";
      }
      int status = process.await();
      return status == 0 ? "" : "The command has exited with " + status + ".";
    } catch (IOException e) {
      return e.getMessage() + ".";
    }
  }

  private void finish(TurnClient turn, String failure) {
    // The agent may be stopped already, and needs no word: it knows the next boot.
    if (reboot && failure.isEmpty()) {
      println("The machine is rebooting. It keeps its slots until its services are healthy again.");
      return;
    }
    try {
      turn.step(failure.isEmpty() ? "succeed" : "fail");
      awaitProof(turn);
    } catch (Undecided e) {
      throw new ApiException((failure + " The result is unknown. " + e.getMessage()).strip());
    }
    if (turn.phase() == Phase.DONE && failure.isEmpty()) {
      println("Restarted; the checks pass.");
      return;
    }
    String result =
        switch (turn.phase()) {
          case FAILED ->
              "The instance has not come back, and keeps its slot until it is healthy again. Cause:"
                  + " ";
          case DONE -> "The checks pass.";
          default -> "The turn has not completed: ";
        };
    warn((failure + " " + result + turn.turn().problem()).strip());
    failIf(true);
  }
}
