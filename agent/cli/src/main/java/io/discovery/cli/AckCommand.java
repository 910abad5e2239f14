package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.HttpOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ack}. */
@Command(
    name = "ack",
    description = "Acknowledges a failure: no further notification follows until it has recovered.")
final class AckCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Option(
      names = "-reason",
      required = true,
      paramLabel = "<text>",
      description = "What is being done; discovery why shows it.")
  private String reason = "";

  @Option(
      names = "-author",
      paramLabel = "<name>",
      description = "Default: the user who runs the command.")
  private String author = InterventionOptions.user();

  @Parameters(paramLabel = "NAME", description = "The service or machine.")
  private String name = "";

  @Override
  public Integer call() {
    var _ =
        http.client()
            .put(
                "/v1/notify/ack/"
                    + ApiClient.encode(name)
                    + "?reason="
                    + ApiClient.encode(reason)
                    + "&author="
                    + ApiClient.encode(author),
                "");
    spec.commandLine().getOut().println(name + " is acknowledged until it recovers.");
    return 0;
  }
}
