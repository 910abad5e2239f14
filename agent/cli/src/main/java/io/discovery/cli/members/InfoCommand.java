package io.discovery.cli.members;

import io.discovery.command.ApiVerb;
import io.discovery.command.FormatOption;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code info}: statistics of the agent. */
@Command(name = "info", description = "Prints statistics of the agent.")
public final class InfoCommand extends ApiVerb {

  @Mixin private FormatOption format;

  @Override
  protected void run() {
    var stats = new TreeMap<>(client().self().stats());
    if (format.isJson()) {
      format.printJson(stats);
      return;
    }
    stats.forEach((area, values) -> {
      println(area + ":");
      new TreeMap<>(values).forEach((name, value) -> println("\t" + name + " = " + value));
    });
  }
}
