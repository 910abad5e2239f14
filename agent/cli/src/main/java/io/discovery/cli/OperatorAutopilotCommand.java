package io.discovery.cli;

import io.discovery.command.VerbGroup;
import picocli.CommandLine.Command;

/** {@code operator autopilot}: settings by which the leader manages servers. */
@Command(
    name = "autopilot",
    description = "Shows and changes the settings by which the leader manages servers.",
    subcommands = {AutopilotGetConfigCommand.class, AutopilotSetConfigCommand.class})
final class OperatorAutopilotCommand extends VerbGroup {
  static final String CONFIGURATION = "/v1/operator/autopilot/configuration";
}
