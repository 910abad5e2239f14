package io.discovery.cli.services;

import io.discovery.command.FormatOption;
import io.discovery.command.JsonValues;
import io.discovery.command.Verb;
import io.discovery.document.ValueJson;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code convert}: a configuration or definition file as JSON. Needs no agent. */
@Command(
    name = "convert",
    description = {
      "Converts a configuration or definition file from HCL or YAML to JSON, without its comments.",
      "Keys and values are not checked; `discovery validate` does that."
    })
public final class ConvertCommand extends Verb {

  @Mixin private FormatOption format;

  @Parameters(paramLabel = "FILE")
  private Path file;

  @Override
  protected void run() {
    format.requireKnown();
    println(JsonValues.indented(ValueJson.spaced(DocumentFile.read(file))));
  }
}
