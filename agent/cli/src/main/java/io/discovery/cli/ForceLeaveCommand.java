package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.HttpOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code force-leave}: marks a failed member as left. */
@Command(
    name = "force-leave",
    description = {
      "Marks a failed member as left.",
      "The cluster then no longer tries to reach it. A member that still runs refutes this and"
          + " stays in the cluster."
    })
final class ForceLeaveCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Option(
      names = "-prune",
      arity = "0..1",
      fallbackValue = "true",
      description = "Also removes it from the member list.")
  private boolean prune;

  @Parameters(
      arity = "0..*",
      paramLabel = "NODE",
      hideParamSyntax = true,
      description = "Name of the member.")
  private List<String> nodes = new ArrayList<>();

  @Override
  public Integer call() {
    if (nodes.size() != 1) {
      throw new ParameterException(spec.commandLine(), "A single node name must be specified.");
    }
    String path = "/v1/agent/force-leave/" + ApiClient.encode(nodes.getFirst());
    http.client().put(path + (prune ? "?prune=1" : ""), new byte[0]);
    return 0;
  }
}
