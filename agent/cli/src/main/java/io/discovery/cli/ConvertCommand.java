package io.discovery.cli;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code convert}: a configuration or definition file as JSON. Needs no agent. */
@Command(
    name = "convert",
    description = {
      "Prints a configuration or definition file in HCL or YAML as JSON, without its comments.",
      "Keys and values are not checked; `discovery validate` does that."
    })
final class ConvertCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE")
  private Path file;

  @Override
  public Integer call() {
    spec.commandLine().getOut().println(Json.indented(DocumentFile.read(file)));
    return 0;
  }
}
