package io.discovery.cli.services;

import io.discovery.command.Verb;
import io.discovery.localstate.parser.DefinitionSchema;
import picocli.CommandLine.Command;

/**
 * {@code schema}: the JSON Schema of definition files, for editors and pipelines. Needs no agent.
 */
@Command(
    name = "schema",
    description = "Prints the JSON Schema of definition files, for editors and pipelines.")
public final class SchemaCommand extends Verb {

  @Override
  protected void run() {
    out().print(DefinitionSchema.json());
  }
}
