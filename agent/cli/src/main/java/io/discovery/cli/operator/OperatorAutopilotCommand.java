package io.discovery.cli.operator;

import io.discovery.api.json.Json;
import io.discovery.api.model.OperatorJson.AutopilotJson;
import io.discovery.api.model.OperatorJson.AutopilotServer;
import io.discovery.api.model.OperatorJson.AutopilotStateJson;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.FormatOption;
import io.discovery.command.StatusText;
import io.discovery.command.VerbGroup;
import io.discovery.document.Durations;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code operator autopilot}: settings by which the leader manages servers. */
@Command(
    name = "autopilot",
    description = "Shows the health of the servers, and manages the autopilot settings.",
    subcommands = {
      OperatorAutopilotCommand.GetConfig.class,
      OperatorAutopilotCommand.SetConfig.class,
      OperatorAutopilotCommand.State.class
    })
final class OperatorAutopilotCommand extends VerbGroup {
  static final String CONFIGURATION = "/v1/operator/autopilot/configuration";
  private static final String STATE = "/v1/operator/autopilot/state";

  @Command(
      name = "get-config",
      description =
          "Shows the autopilot settings, which tell the leader when to promote or remove a server.")
  static final class GetConfig extends ApiVerb {

    @Mixin private FormatOption format;

    @Override
    protected void run() {
      if (format.isJson()) {
        format.printJson(client().get(CONFIGURATION));
        return;
      }
      AutopilotJson config = client().get(CONFIGURATION).as(AutopilotJson.class);
      println("CleanupDeadServers = " + config.cleanupDeadServers());
      println("LastContactThreshold = " + config.lastContactThreshold());
      println("MaxTrailingLogs = " + config.maxTrailingLogs());
      println("MinQuorum = " + config.minQuorum());
      println("ServerStabilizationTime = " + config.serverStabilizationTime());
    }
  }

  @Command(name = "state", description = "Shows the health and the role of each server.")
  static final class State extends ApiVerb {
    @Mixin private FormatOption format;

    @Override
    protected void run() {
      if (format.isJson()) {
        println(client().get(STATE + "?pretty").text().strip());
        return;
      }
      AutopilotStateJson state = client().get(STATE).as(AutopilotStateJson.class);
      show("Healthy:                      ", health(state.healthy()));
      println("Failure Tolerance:            " + state.failureTolerance());
      println("Optimistic Failure Tolerance: " + state.optimisticFailureTolerance());
      show("Leader:                       " + state.leader());
      println("Voters:");
      state.voters().forEach(id -> show("   " + id));
      println("Servers:");
      new TreeMap<>(state.servers()).values().forEach(this::print);
    }

    private void print(AutopilotServer server) {
      show("   " + server.id());
      line("Name", server.name());
      line("Address", server.address());
      line("Version", server.version());
      line("Status", server.status());
      line("Node Type", server.nodeType());
      line("Node Status", StatusText.of(server.nodeStatus()));
      line("Healthy", health(server.healthy()));
      line("Last Contact", server.lastContact());
      line("Last Term", server.lastTerm());
      line("Last Index", server.lastIndex());
      if (!server.meta().isEmpty()) {
        println("      Meta");
        new TreeMap<>(server.meta())
            .forEach((key, value) -> show("         " + Json.text(key) + ": " + Json.text(value)));
      }
    }

    private void line(String name, Object value) {
      show("      %-16s ".formatted(name + ":"), value);
    }

    private static StatusText health(boolean healthy) {
      return healthy ? StatusText.good("true") : StatusText.bad("false");
    }
  }

  @Command(
      name = "set-config",
      description = "Changes the autopilot settings. Settings that you omit keep their values.")
  static final class SetConfig extends ApiVerb {

    @Option(
        names = "-cleanup-dead-servers",
        paramLabel = "<bool>",
        description = "Whether to remove a failed server once another server has replaced it.")
    private @Nullable Boolean cleanupDeadServers;

    @Option(
        names = "-last-contact-threshold",
        paramLabel = "<duration>",
        description =
            "A server is unhealthy if it has no contact with the leader for longer than this time,"
                + " such as 200ms.")
    private @Nullable Duration lastContactThreshold;

    @Option(
        names = "-max-trailing-logs",
        paramLabel = "<number>",
        description =
            "A server is unhealthy if it is more than this number of Raft log entries behind the"
                + " leader.")
    private @Nullable Integer maxTrailingLogs;

    @Option(
        names = "-min-quorum",
        paramLabel = "<number>",
        description = "Minimum number of voters that must remain when a server is removed.")
    private @Nullable Integer minQuorum;

    @Option(
        names = "-server-stabilization-time",
        paramLabel = "<duration>",
        description = "How long a new server must be healthy before it becomes a voter.")
    private @Nullable Duration serverStabilizationTime;

    @Override
    protected void run() {
      Map<String, Object> changes = new LinkedHashMap<>();
      add(changes, "CleanupDeadServers", cleanupDeadServers);
      add(changes, "LastContactThreshold", lastContactThreshold);
      add(changes, "MaxTrailingLogs", maxTrailingLogs);
      add(changes, "MinQuorum", minQuorum);
      add(changes, "ServerStabilizationTime", serverStabilizationTime);
      if (changes.isEmpty()) {
        throw usageError("Specify a setting to change, such as -last-contact-threshold=1s.");
      }
      long read = client().get(CONFIGURATION).as(AutopilotJson.class).modifyIndex();
      if (!client().put(CONFIGURATION + "?cas=" + read, Json.write(changes)).isTrue()) {
        throw new ApiException(
            "Not updated: someone else changed the configuration at the same time. Run"
                + " the command again.");
      }
      println("Configuration updated!");
    }

    private void add(Map<String, Object> changes, String name, @Nullable Object value) {
      if (value != null) {
        changes.put(name, value instanceof Duration time ? Durations.format(time) : value);
      }
    }
  }
}
