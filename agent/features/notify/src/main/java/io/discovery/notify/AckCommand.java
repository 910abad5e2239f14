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
    description = "Acknowledges a failure: no notification is sent until it is over or gets worse.")
public final class AckCommand extends ApiVerb {

  @Option(
      names = "-reason",
      paramLabel = "<text>",
      description =
          "What is being done about the failure; \"discovery why\" shows this text. Required.")
  private String reason = "";

  @Option(
      names = "-author",
      paramLabel = "<name>",
      description = "Who acknowledges the failure. Default: the user who runs the command.")
  private String author = Arguments.user();

  @Option(
      names = "-for",
      paramLabel = "<time>",
      description = "Sends a reminder if the failure still lasts after this time, such as 4h.")
  private String time = "";

  @Option(names = "-withdraw", description = "Withdraws the acknowledgement.")
  private boolean withdraw;

  @Parameters(paramLabel = "NAME", description = "The service or machine.")
  private String name = "";

  /** Operators often add options after the only argument. */
  @Override
  protected void configure(CommandLine parser) {
    parser.setStopAtPositional(false);
  }

  @Override
  protected void run() {
    if (withdraw) {
      if (!reason.isEmpty() || !time.isEmpty()) {
        throw usageError("-reason and -for cannot be combined with -withdraw.");
      }
      client().delete(ApiClient.path("/v1/notify/ack/{}", name));
      println(name + " is no longer acknowledged.");
      return;
    }
    if (reason.isBlank()) {
      throw usageError("-reason is required: say what is being done about the failure.");
    }
    client()
        .put(
            ApiClient.path(
                "/v1/notify/ack/{}?reason={}&author={}&for={}", name, reason, author, time));
    println(
        name
            + " is acknowledged until it recovers or gets worse"
            + (time.isEmpty() ? "." : ", for at most " + time + "."));
  }
}
