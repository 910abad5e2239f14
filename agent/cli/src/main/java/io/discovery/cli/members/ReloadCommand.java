package io.discovery.cli.members;

import io.discovery.command.ApiVerb;
import picocli.CommandLine.Command;

/** {@code reload}: makes the agent read its files now. It follows most of them by itself. */
@Command(
    name = "reload",
    description = {
      "Makes the agent read its files again.",
      "The agent applies log_level, definitions and watches. Changed definitions and watches also"
          + " take effect without this command.",
      "Prints the configuration changes that need a restart."
    })
public final class ReloadCommand extends ApiVerb {

  @Override
  protected void run() {
    String quarantined = client().put("/v1/agent/reload").text();
    println("Configuration reload triggered");
    if (!quarantined.isEmpty()) {
      err().println(quarantined);
    }
  }
}
