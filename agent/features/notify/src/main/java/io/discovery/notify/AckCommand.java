package io.discovery.notify;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ack}. */
@Command(
    name = "ack",
    customSynopsis = "discovery ack [OPTIONS] NAME",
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
      paramLabel = "<duration>",
      description = "Sends a reminder if the failure still lasts after this time, such as 4h.")
  private String time = "";

  @Option(
      names = {"-disable", "-withdraw"},
      description = "Withdraws the acknowledgement.")
  private boolean withdraw;

  @Option(
      names = {"-service", "-node"},
      required = true,
      paramLabel = "<name>",
      description = "The service or machine.")
  private String name = "";

  @Override
  protected void run() {
    if (withdraw) {
      if (!reason.isEmpty() || !time.isEmpty()) {
        throw usageError("-reason and -for cannot be combined with -disable.");
      }
      client().delete(PercentEncoding.target("/v1/notify/ack/{}", name));
      println(name + " is no longer acknowledged.");
      return;
    }
    if (reason.isBlank()) {
      throw usageError("-reason is required: say what is being done about the failure.");
    }
    client()
        .put(
            PercentEncoding.target(
                "/v1/notify/ack/{}?reason={}&author={}&for={}",
                name,
                reason,
                author,
                Arguments.duration("-for", time)));
    println(
        name
            + " is acknowledged until it recovers or gets worse"
            + (time.isEmpty() ? "." : ", for at most " + time + "."));
  }
}
