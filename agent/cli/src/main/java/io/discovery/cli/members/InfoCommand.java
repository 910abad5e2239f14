package io.discovery.cli.members;

import io.discovery.command.ApiVerb;
import io.discovery.command.JsonValues;
import io.discovery.document.Value;
import java.util.TreeMap;
import picocli.CommandLine.Command;

/** {@code info}: statistics of the agent. */
@Command(name = "info", description = "Prints statistics of the agent.")
public final class InfoCommand extends ApiVerb {

  @Override
  protected void run() {
    Value stats = JsonValues.member(client().get("/v1/agent/self").json(), "Stats");
    new TreeMap<>(JsonValues.members(stats))
        .forEach(
            (area, values) -> {
              println(area + ":");
              new TreeMap<>(JsonValues.members(values))
                  .forEach((name, value) -> println("\t" + name + " = " + JsonValues.text(value)));
            });
  }
}
