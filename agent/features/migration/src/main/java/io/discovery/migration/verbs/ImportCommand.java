package io.discovery.migration.verbs;

import io.discovery.command.Verb;
import picocli.CommandLine.Command;

/** {@code import}: the data of another registry. */
@Command(
    name = "import",
    description = "Copies the data of a Consul cluster.",
    subcommands = ImportConsulCommand.class)
public final class ImportCommand extends Verb {

  @Override
  protected void run() {
    throw usageError("Specify what to import from; run: discovery import consul");
  }
}
