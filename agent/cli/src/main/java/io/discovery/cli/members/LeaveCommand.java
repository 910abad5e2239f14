package io.discovery.cli.members;

import io.discovery.command.ApiVerb;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code leave}: removes the agent from its cluster and stops it. */
@Command(
    name = "leave",
    description = "Makes the agent leave the cluster and stop. Retires the machine.")
public final class LeaveCommand extends ApiVerb {

  @Option(names = "-force", description = "Leaves even if the remaining servers lose their quorum.")
  private boolean force;

  @Override
  protected void run() {
    client().put("/v1/agent/leave" + (force ? "?force" : ""));
    println("Graceful leave complete");
  }
}
