package io.discovery.cli;

import io.discovery.command.ApiVerb;
import io.discovery.document.Value;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code operator autopilot get-config}. */
@Command(
    name = "get-config",
    description = "Shows the settings by which the leader manages servers.")
final class AutopilotGetConfigCommand extends ApiVerb {

  @Override
  protected void run() {
    Value config = client().get(OperatorAutopilotCommand.CONFIGURATION).json();
    for (String name :
        List.of(
            "CleanupDeadServers",
            "LastContactThreshold",
            "MaxTrailingLogs",
            "MinQuorum",
            "ServerStabilizationTime")) {
      out().println(name + " = " + Json.text(config, name));
    }
  }
}
