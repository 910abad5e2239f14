package io.discovery.cli.members;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.FormatOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code monitor}: follows the agent's log. */
@Command(
    name = "monitor",
    description = {
      "Prints new lines of the agent's log until you interrupt the command.",
      "With -log-level=debug you see debug lines even if the agent's log_level is info."
    })
public final class MonitorCommand extends ApiVerb {

  @Mixin private FormatOption format;

  @Option(
      names = "-log-level",
      paramLabel = "<level>",
      description = "Lowest level to print: trace, debug, info (default), warn or error.")
  private String level = "info";

  @Option(names = "-log-json", description = "Prints each line as a JSON object.")
  private boolean json;

  @Override
  protected void run() {
    client()
        .follow(
            "/v1/agent/monitor?loglevel="
                + PercentEncoding.encode(level)
                + (format.isJson() || json ? "&logjson=true" : ""),
            line -> {
              show(line);
              return !out().checkError();
            });

    // The reader may have closed the pipe; a write error is reported after the verb.
    if (!out().checkError()) {
      throw new ApiException(
          "The agent closed the connection. To check whether the agent is still running, run"
              + " \"discovery info\".");
    }
  }
}
