package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.checks.process.ProcessResult;
import io.discovery.checks.process.ProcessRunner;
import io.discovery.document.Durations;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reads the state of a systemd unit with {@code systemctl show}, whose output is meant for
 * programs. The check passes while the unit is active. It warns while the unit changes its state,
 * and if the state cannot be determined.
 */
final class OsServiceRunner {
  private static final List<String> SHOW =
      List.of("systemctl", "show", "--property=LoadState,ActiveState,SubState,Result", "--");

  private OsServiceRunner() {}

  static CheckRun run(
      ProcessRunner processes,
      CheckDefinition check,
      CheckKind.OsService service,
      Consumer<CheckResult> done) {
    List<String> command = new ArrayList<>(SHOW);
    command.add(service.unit());
    Runnable kill =
        processes.run(
            command, check.timeout(), ending -> done.accept(evaluate(service.unit(), ending)));
    return kill::run;
  }

  private static CheckResult evaluate(String unit, ProcessResult ending) {
    return switch (ending) {
      case ProcessResult.Exited exited when exited.code() == 0 -> evaluate(unit, exited.output());
      case ProcessResult.Exited exited -> unknown(unit, exited.output().strip());
      case ProcessResult.NotStarted not -> unknown(unit, not.why());
      case ProcessResult.TimedOut late ->
          CheckResult.critical("Timed out (" + Durations.format(late.after()) + ") running check");
    };
  }

  private static CheckResult unknown(String unit, String why) {
    return new CheckResult(
        CheckStatus.WARNING, "The state of \"" + unit + "\" cannot be determined: " + why);
  }

  /** Evaluates lines of {@code Name=value}. */
  static CheckResult evaluate(String unit, String properties) {
    Map<String, String> values = new HashMap<>();
    for (String line : properties.split("\n", -1)) {
      int equals = line.indexOf('=');
      if (equals > 0) {
        values.put(line.substring(0, equals), line.substring(equals + 1));
      }
    }
    String state = values.getOrDefault("ActiveState", "");
    String more = " (" + values.getOrDefault("SubState", "") + ")";
    if ("not-found".equals(values.get("LoadState"))) {
      return CheckResult.critical("There is no unit \"" + unit + "\"");
    }
    return switch (state) {
      case "active", "reloading", "refreshing" ->
          new CheckResult(CheckStatus.PASSING, "Service \"" + unit + "\" is " + state + more);
      case "activating", "deactivating" ->
          new CheckResult(CheckStatus.WARNING, "Service \"" + unit + "\" is " + state + more);
      case "" -> unknown(unit, properties.strip());
      default -> {
        String result = values.getOrDefault("Result", "success");
        String why = result.equals("success") ? "" : ", result " + result;
        yield CheckResult.critical("Service \"" + unit + "\" is " + state + more + why);
      }
    };
  }
}
