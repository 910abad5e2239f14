package io.discovery.command;

import java.util.List;
import picocli.CommandLine.Option;

/** Runs the command that the user passes to {@code lock} or {@code watch}. */
public final class Handler {
  @Option(
      names = "-shell",
      paramLabel = "<bool>",
      description = "Whether to run the command in a shell; default true.")
  private String shell = "true";

  /** Returns a process that uses the standard streams of this one. */
  public ProcessBuilder of(List<String> command) {
    List<String> words =
        Arguments.meansFalse(shell) ? command : List.of("/bin/sh", "-c", String.join(" ", command));
    return new ProcessBuilder(words).inheritIO();
  }
}
