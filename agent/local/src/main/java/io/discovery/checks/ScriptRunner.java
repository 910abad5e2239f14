package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.checks.process.ProcessResult;
import io.discovery.checks.process.ProcessRunner;
import io.discovery.document.Durations;
import io.discovery.document.secret.CommandLine;
import io.discovery.document.secret.Redactor;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import java.util.function.Consumer;

/**
 * Runs a program and evaluates its exit code like that of a Nagios plugin: 0 passes, 1 warns,
 * anything else is critical.
 */
final class ScriptRunner {
  private ScriptRunner() {}

  static CheckRun run(
      ProcessRunner processes,
      CheckDefinition check,
      CheckKind.Script script,
      Consumer<CheckResult> done) {
    int maxOutput = check.handling().outputMaxSize();
    Runnable kill =
        processes.run(
            script.command().reveal(),
            check.timeout(),
            maxOutput,
            ending -> done.accept(redacted(evaluate(ending), script.command())));
    return kill::run;
  }

  /** Shells and sudo repeat the command in their errors. */
  static CheckResult redacted(CheckResult result, CommandLine command) {
    return new CheckResult(result.status(), Redactor.NONE.with(command).apply(result.output()));
  }

  static CheckResult evaluate(ProcessResult ending) {
    return switch (ending) {
      case ProcessResult.Exited exited -> new CheckResult(status(exited.code()), exited.output());
      case ProcessResult.NotStarted not -> CheckResult.critical(not.why());
      case ProcessResult.TimedOut late -> {
        String message = "Timed out (" + Durations.format(late.after()) + ") running check";
        yield CheckResult.critical(
            late.output().isEmpty() ? message : message + "\n\n" + late.output());
      }
    };
  }

  private static CheckStatus status(int code) {
    return switch (code) {
      case 0 -> CheckStatus.PASSING;
      case 1 -> CheckStatus.WARNING;
      default -> CheckStatus.CRITICAL;
    };
  }
}
