package io.discovery.command;

import picocli.CommandLine.Option;

/** The option {@code -format} of a command that prints text or JSON. */
public final class FormatOption {
  @Option(names = "-format", paramLabel = "<format>", description = "pretty (default) or json.")
  private String format = "pretty";

  public boolean isJson() {
    if (!format.equals("json") && !format.equals("pretty")) {
      throw new ApiException("Unknown format: " + format + "; use \"pretty\" or \"json\".");
    }
    return format.equals("json");
  }
}
