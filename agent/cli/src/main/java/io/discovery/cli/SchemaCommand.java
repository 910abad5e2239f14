package io.discovery.cli;

import io.discovery.localstate.definition.DefinitionSchema;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * {@code schema}: the JSON Schema of definition files, for editors and pipelines. Needs no agent.
 */
@Command(
    name = "schema",
    description = "Prints the JSON Schema of definition files, for editors and pipelines.")
final class SchemaCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    spec.commandLine().getOut().print(DefinitionSchema.json());
    return 0;
  }
}
