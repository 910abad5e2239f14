package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.Columns;
import io.discovery.command.HttpOptions;
import io.discovery.document.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code history}: the last results of a check. */
@Command(
    name = "history",
    description = {
      "Lists the last results of a check, the newest first.",
      "CHECK is the check id that /v1/agent/checks shows."
    })
final class HistoryCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Option(
      names = "-node",
      paramLabel = "<name>",
      description = "Node that runs the check; default the node of the agent.")
  private String node = "";

  @Parameters(
      arity = "0..*",
      paramLabel = "CHECK",
      hideParamSyntax = true,
      description = "Id of the check.")
  private List<String> checks = new ArrayList<>();

  @Override
  public Integer call() {
    if (checks.size() != 1) {
      throw new ParameterException(spec.commandLine(), "One check id must be specified.");
    }
    String path =
        "/v1/agent/check/"
            + ApiClient.encodePath(checks.getFirst())
            + "/history"
            + (node.isEmpty() ? "" : "?node=" + ApiClient.encode(node));
    Columns table = new Columns("Time", "Status", "Output");
    for (Value each : Json.items(http.client().json(path))) {
      String output = Json.text(each, "Output");
      String line = output.lines().findFirst().orElse("");
      String flapping = Json.text(each, "Flapping").equals("true") ? ", flapping" : "";
      table.row(Json.text(each, "Time"), Json.text(each, "Status") + flapping, line);
    }
    table.print(spec.commandLine().getOut());
    return 0;
  }
}
