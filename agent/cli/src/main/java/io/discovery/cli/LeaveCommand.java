package io.discovery.cli;

import io.discovery.command.HttpOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code leave}: removes the agent from its cluster and stops it. */
@Command(name = "leave", description = "Makes the agent leave the cluster and stop.")
final class LeaveCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Option(
      names = "-force",
      arity = "0..1",
      fallbackValue = "true",
      description = "Leaves even if the remaining servers lose their quorum.")
  private boolean force;

  @Override
  public Integer call() {
    http.client().put("/v1/agent/leave" + (force ? "?force" : ""), new byte[0]);
    spec.commandLine().getOut().println("Graceful leave complete");
    return 0;
  }
}
