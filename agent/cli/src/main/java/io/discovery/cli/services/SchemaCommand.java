package io.discovery.cli.services;

import io.discovery.command.FormatOption;
import io.discovery.command.Verb;
import io.discovery.localstate.parser.DefinitionSchema;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code schema}: the JSON Schema of definition files, for editors and pipelines. Needs no agent.
 */
@Command(
    name = "schema",
    description = "Prints the JSON Schema of definition files, for editors and pipelines.")
public final class SchemaCommand extends Verb {

  @Mixin private FormatOption format;

  @Override
  protected void run() {
    format.requireKnown();
    out().print(DefinitionSchema.json());
  }
}
