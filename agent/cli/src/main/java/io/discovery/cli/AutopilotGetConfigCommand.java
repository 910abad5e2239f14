package io.discovery.cli;

import io.discovery.command.HttpOptions;
import io.discovery.document.Value;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code operator autopilot get-config}. */
@Command(
    name = "get-config",
    description = "Shows the settings by which the leader manages servers.")
final class AutopilotGetConfigCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    Value config = http.client().json(OperatorAutopilotCommand.CONFIGURATION);
    PrintWriter out = spec.commandLine().getOut();
    for (String name :
        List.of(
            "CleanupDeadServers",
            "LastContactThreshold",
            "MaxTrailingLogs",
            "MinQuorum",
            "ServerStabilizationTime")) {
      out.println(name + " = " + Json.text(config, name));
    }
    return 0;
  }
}
