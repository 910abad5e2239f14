package io.discovery.rolling;

import io.discovery.api.json.Json;
import io.discovery.command.ApiException;
import io.discovery.rolling.RollingJson.ReportJson;
import io.discovery.rolling.TurnClient.Postponed;
import io.discovery.rolling.TurnClient.Undecided;
import io.discovery.rolling.core.LocalTurn.Outcome;
import io.discovery.rolling.core.LocalTurn.Phase;
import io.discovery.rolling.part.Doubt;
import io.discovery.runtime.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code rolling change}: holds the turn of a Puppet run, which writes its steps as lines. */
@Command(
    name = "change",
    description = {
      "Used by the Puppet module: takes a turn, and keeps it while Puppet applies changes.",
      "Reads one step per line from standard input: \"change\", \"drain\", \"withdraw\", or the"
          + " run's report as JSON. After \"change\" or \"drain\", prints a reply that begins with"
          + " \"discovery:\".",
      "Exits with 0 after a completed turn, with 75 if the first change is postponed, and with 1"
          + " if the turn has failed."
    })
final class ChangeCommand extends TurnVerb {
  private static final String GO = "discovery: the turn has come";
  private static final String HOLD = "discovery: hold: ";
  private static final String PROVED = "discovery: proved: ";

  // Variables instead of options, because an older command ignores those that it does not know.
  private static final String PROTOCOL = "DISCOVERY_TURN_PROTOCOL";
  private static final String KEEPS = "DISCOVERY_TURN_KEEPS";

  /** A sixth of the lease. */
  private static final Duration RENEWAL = Duration.ofSeconds(5);

  private final BlockingQueue<String> lines = new SynchronousQueue<>();

  @Option(
      names = "-run-age",
      paramLabel = "<duration>",
      defaultValue = "0s",
      description = "How long ago the run began.")
  private Duration runAge;

  @Option(
      names = "-catalog-age",
      paramLabel = "<duration>",
      defaultValue = "0s",
      description = "How long ago this Puppet run requested its catalog.")
  private Duration catalogAge;

  @Override
  protected void run() throws InterruptedException {
    if (services().isEmpty()) {
      throw usageError("No instance is specified; add -service ID.");
    }
    Threads.startVirtual("steps", this::read);
    TurnClient turn = new TurnClient(client());
    String step = next(turn);
    while ((step.equals("change") || step.equals("drain")) && answer(turn, step.equals("drain"))) {
      step = next(turn);
    }
    switch (step) {
      case "change", "drain" -> {}
      case "withdraw" -> client().put("/v1/agent/rolling/withdraw?" + query()).ok();
      default -> finish(turn, step);
    }
  }

  /** Passes the input on; an empty line stands for its end. */
  private void read() {
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try {
      try {
        for (String line = input.readLine(); line != null; line = input.readLine()) {
          lines.put(line);
        }
      } catch (IOException e) {
        // The run has ended.
      }
      lines.put("");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String next(TurnClient turn) throws InterruptedException {
    while (true) {
      String line = lines.poll(RENEWAL.toMillis(), TimeUnit.MILLISECONDS);
      if (line != null) {
        return line;
      }
      try {
        if (turn.hasBegun()) {
          turn.renew();
        }
      } catch (Undecided | ApiException e) {
        // The run may be restarting the agent, which keeps the turn.
      }
    }
  }

  /** Returns whether the run has a turn now. */
  private boolean answer(TurnClient turn, boolean drain) {
    boolean first = !turn.hasBegun();
    String begin =
        "change?run-age=%sms&catalog-age=%sms&%s"
                .formatted(runAge.toMillis(), catalogAge.toMillis(), query())
            + ("1".equals(System.getenv(KEEPS)) ? "&keeps" : "");
    try {
      prepare(turn, begin, drain);
      if ("2".equals(System.getenv(PROTOCOL))) {
        show(PROVED + (turn.hasBegun() ? String.join(" ", turn.proved()) : ""));
      }
      println(GO);
    } catch (Postponed | Undecided e) {
      if (first) {
        postpone(turn, String.valueOf(e.getMessage()));
        return false;
      }
      giveUp(turn);
      show(HOLD + e.getMessage());
    }
    out().flush();
    return true;
  }

  private void finish(TurnClient turn, String line) {
    if (!turn.hasBegun()) {
      return;
    }
    ReportJson report = line.isEmpty() ? ReportJson.NONE : report(line);
    try {
      turn.report(report);
      // Nobody waits for the result of a run that was killed.
      if (report.outcome() != Outcome.UNKNOWN) {
        awaitProof(turn);
      }
    } catch (Undecided e) {
      throw new ApiException("The result of the turn is unknown. " + e.getMessage());
    }
    if (turn.phase() == Phase.DONE) {
      println(
          report.result().unchanged()
              ? "Nothing has changed, so the slot is free."
              : "The turn is complete.");
    } else if (turn.phase() == Phase.FAILED && !turn.turn().doubts().isEmpty()) {
      explainDoubts(turn);
    } else if (turn.phase() != Phase.PENDING) {
      warn(
          (turn.phase() == Phase.FAILED
                  ? "The turn has failed, and keeps its slot until the instance is repaired. Revert"
                      + " or correct the commit, then run Puppet here. Cause: "
                  : "The turn has not completed: ")
              + turn.problemOr("see \"discovery rolling status\""));
      failIf(true);
    }
  }

  /** A loss does not fail the run: removing a declaration is the usual way to retire a service. */
  private void explainDoubts(TurnClient turn) {
    String text =
        turn.turn().problem()
            + ". Revert the commit and run Puppet here, or if the change is intended, run: "
            + Doubt.remedy(turn.service());
    if (Doubt.areLosses(turn.turn().doubts())) {
      show("Other machines hold this change for up to a day, because " + text);
    } else {
      warn("The turn has failed, and keeps its slot. Cause: " + text);
      failIf(true);
    }
  }

  private ReportJson report(String line) {
    try {
      return Json.read(line.getBytes(StandardCharsets.UTF_8), ReportJson.class);
    } catch (IllegalArgumentException e) {
      throw usageError(
          "A line of the input is not \"change\", \"drain\", \"withdraw\" or a report.");
    }
  }
}
