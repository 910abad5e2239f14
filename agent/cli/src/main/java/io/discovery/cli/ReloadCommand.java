package io.discovery.cli;

import io.discovery.command.HttpOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code reload}: makes the agent read its files now. It follows most of them by itself. */
@Command(
    name = "reload",
    description = {
      "Makes the agent read its files again.",
      "The agent applies log_level, definitions and watches. Changed definitions and watches also"
          + " take effect without this command.",
      "Prints the configuration changes that need a restart."
    })
final class ReloadCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    String quarantined = http.client().put("/v1/agent/reload", new byte[0]).text();
    spec.commandLine().getOut().println("Configuration reload triggered");
    if (!quarantined.isEmpty()) {
      spec.commandLine().getErr().println(quarantined);
    }
    return 0;
  }
}
