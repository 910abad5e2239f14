package io.discovery.cli;

import io.discovery.command.HttpOptions;
import io.discovery.document.Value;
import java.io.PrintWriter;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code info}: statistics of the agent. */
@Command(name = "info", description = "Prints statistics of the agent.")
final class InfoCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    Value stats = Json.member(http.client().json("/v1/agent/self"), "Stats");
    new TreeMap<>(Json.members(stats))
        .forEach(
            (area, values) -> {
              out.println(area + ":");
              new TreeMap<>(Json.members(values))
                  .forEach((name, value) -> out.println("\t" + name + " = " + Json.text(value)));
            });
    return 0;
  }
}
