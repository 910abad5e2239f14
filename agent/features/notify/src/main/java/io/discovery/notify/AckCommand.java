package io.discovery.notify;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ack}. */
@Command(
    name = "ack",
    description =
        "Acknowledges a failure: no further notification is sent until the failure is over.")
public final class AckCommand extends ApiVerb {

  @Option(
      names = "-reason",
      required = true,
      paramLabel = "<text>",
      description = "What is being done about the failure; \"discovery why\" shows this text.")
  private String reason = "";

  @Option(
      names = "-author",
      paramLabel = "<name>",
      description = "Who acknowledges the failure. Default: the user who runs the command.")
  private String author = Arguments.user();

  @Parameters(paramLabel = "NAME", description = "The service or machine.")
  private String name = "";

  /** Operators often add options after the only argument. */
  @Override
  protected void configure(CommandLine parser) {
    parser.setStopAtPositional(false);
  }

  @Override
  protected void run() {
    client().put(ApiClient.path("/v1/notify/ack/{}?reason={}&author={}", name, reason, author));
    println(name + " is acknowledged until it recovers.");
  }
}
