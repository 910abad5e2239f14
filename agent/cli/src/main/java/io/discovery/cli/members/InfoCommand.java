package io.discovery.cli.members;

import io.discovery.command.ApiVerb;
import java.util.TreeMap;
import picocli.CommandLine.Command;

/** {@code info}: statistics of the agent. */
@Command(name = "info", description = "Prints statistics of the agent.")
public final class InfoCommand extends ApiVerb {

  @Override
  protected void run() {
    new TreeMap<>(client().self().stats())
        .forEach(
            (area, values) -> {
              println(area + ":");
              new TreeMap<>(values).forEach((name, value) -> println("\t" + name + " = " + value));
            });
  }
}
