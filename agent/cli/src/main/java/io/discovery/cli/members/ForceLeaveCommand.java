package io.discovery.cli.members;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiVerb;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code force-leave}: marks a failed member as left. */
@Command(
    name = "force-leave",
    description = {
      "Marks a failed member as \"left\".",
      "The cluster then no longer tries to reach the member. If the member is in fact still"
          + " running, it stays in the cluster."
    })
public final class ForceLeaveCommand extends ApiVerb {

  @Option(
      names = "-prune",
      description = "Also removes the member from the member list, and retires it.")
  private boolean prune;

  @Parameters(
      arity = "0..*",
      paramLabel = "NODE",
      hideParamSyntax = true,
      description = "Name of the member.")
  private List<String> nodes = new ArrayList<>();

  @Override
  protected void run() {
    if (nodes.size() != 1) {
      throw usageError("A single node name must be specified.");
    }
    String path = "/v1/agent/force-leave/" + PercentEncoding.encode(nodes.getFirst());
    client().put(path + (prune ? "?prune=1" : ""));
  }
}
