package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.HttpOptions;
import io.discovery.command.TerminalText;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code monitor}: follows the agent's log. */
@Command(
    name = "monitor",
    description = {
      "Prints new lines of the agent's log until it is interrupted.",
      "-log-level may be lower than that of the agent itself."
    })
final class MonitorCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Option(
      names = "-log-level",
      paramLabel = "<level>",
      defaultValue = "info",
      description = "Lowest level to print: trace, debug, info (default), warn or error.")
  private String level;

  @Option(
      names = "-log-json",
      arity = "0..1",
      fallbackValue = "true",
      description = "Prints each line as a JSON object.")
  private boolean json;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    http.client()
        .follow(
            "/v1/agent/monitor?loglevel=" + ApiClient.encode(level) + (json ? "&logjson=true" : ""),
            line -> {
              out.println(TerminalText.of(line));
              return !out.checkError();
            });
    if (out.checkError()) {
      // The reader has closed the pipe, or Main reports the write error.
      return Main.FAILED;
    }
    throw new ApiException(
        "The agent closed the connection. It may have stopped; see \"discovery info\".");
  }
}
