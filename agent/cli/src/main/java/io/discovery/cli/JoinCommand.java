package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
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

/** {@code join}: connects the agent to a cluster. */
@Command(
    name = "join",
    description = {
      "Joins the agent to a cluster.",
      "ADDRESS is the host of any member, or host:port with its gossip port. One address is"
          + " enough. The agent rejoins by itself after a restart."
    })
final class JoinCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Option(
      names = "-wan",
      arity = "0..1",
      fallbackValue = "true",
      description =
          "Connects this datacenter to another one. ADDRESS is one of its servers; run the command"
              + " on a server of each.")
  private boolean wan;

  @Parameters(
      arity = "0..*",
      paramLabel = "ADDRESS...",
      hideParamSyntax = true,
      description = "Addresses of members.")
  private List<String> addresses = new ArrayList<>();

  @Override
  public Integer call() {
    if (addresses.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "At least one address to join must be specified.");
    }
    ApiClient client = http.client();
    int joined = 0;
    for (String address : addresses) {
      try {
        client.put(
            "/v1/agent/join/" + ApiClient.encode(address) + (wan ? "?wan=1" : ""), new byte[0]);
        joined++;
      } catch (ApiException e) {
        spec.commandLine()
            .getErr()
            .println("Error joining address '" + address + "': " + e.getMessage());
      }
    }
    if (joined == 0) {
      throw new ApiException("Failed to join any nodes.");
    }
    spec.commandLine()
        .getOut()
        .println("Successfully joined cluster by contacting " + joined + " nodes.");
    return 0;
  }
}
