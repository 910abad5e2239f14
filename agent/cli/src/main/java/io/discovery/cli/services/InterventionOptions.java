package io.discovery.cli.services;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.Arguments;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Reason, author and duration of a decision by an operator: options of {@code maint} and {@code
 * drain}.
 */
final class InterventionOptions {
  @Option(
      names = "-reason",
      paramLabel = "<text>",
      description = "Reason, which \"discovery maint\" shows.")
  private String reason = "";

  @Option(
      names = "-for",
      paramLabel = "<duration>",
      description =
          "Ends the drain or maintenance after this time, such as 30m or 2h; unlimited"
              + " by default.")
  private String time = "";

  @Option(
      names = "-author",
      paramLabel = "<name>",
      description = "Person responsible, default the current user.")
  private @Nullable String author;

  /** Whether any of them is given. */
  boolean given() {
    return !reason.isEmpty() || !time.isEmpty() || author != null;
  }

  /** Returns the options as query parameters, each with a leading ampersand. */
  String query() {
    return "&reason="
        + PercentEncoding.encode(reason)
        + (time.isEmpty() ? "" : "&for=" + PercentEncoding.encode(Arguments.duration("-for", time)))
        + "&author="
        + PercentEncoding.encode(author == null ? Arguments.user() : author);
  }
}
