package io.discovery.cli.services;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.AgentJson.CheckResultJson;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.Response;
import io.discovery.command.StatusText;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code history}: the last results of a check. */
@Command(
    name = "history",
    description = {
      "Lists the last results of a check, the newest first, and its earlier changes of status.",
      "CHECK is the check id that /v1/agent/checks shows. For the last 30 days, see: discovery"
          + " timeline"
    })
public final class HistoryCommand extends ApiVerb {

  @Mixin private FormatOption format;

  @Option(
      names = "-node",
      paramLabel = "<name>",
      description = "Node that runs the check. Default: the agent's node.")
  private String node = "";

  @Parameters(
      arity = "0..*",
      paramLabel = "CHECK",
      hideParamSyntax = true,
      description = "Id of the check.")
  private List<String> checks = new ArrayList<>();

  /** Operators often add options after the only argument. */
  @Override
  protected void configure(CommandLine parser) {
    parser.setStopAtPositional(false);
  }

  @Override
  protected void run() {
    if (checks.size() != 1) {
      throw usageError("One check id must be specified.");
    }
    String path =
        "/v1/agent/check/"
            + PercentEncoding.encodePath(checks.getFirst())
            + "/history?changes"
            + (node.isEmpty() ? "" : "&node=" + PercentEncoding.encode(node));
    Response answer = client().get(path);
    format.print(answer, () -> print(answer.list(CheckResultJson.class)));
  }

  private void print(List<CheckResultJson> results) {
    Columns table = new Columns("Time", "Status", "Output");
    for (CheckResultJson each : results) {
      String line = each.output().lines().findFirst().orElse("");
      String flapping = each.flapping() ? ", flapping" : "";
      table.row(each.time(), StatusText.of(each.status(), each.status() + flapping), line);
    }
    table.print(out());
  }
}
