package io.discovery.cli.members;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code join}: connects the agent to a cluster. */
@Command(
    name = "join",
    description = {
      "Joins the agent to a cluster.",
      "ADDRESS is the host of any member, or host:port with its gossip port. One address is"
          + " enough. The agent rejoins by itself after a restart."
    })
public final class JoinCommand extends ApiVerb {

  @Option(
      names = "-wan",
      description =
          "Connects this datacenter to another one. ADDRESS is a server of the other datacenter."
              + " Run the command on both sides, on one server each.")
  private boolean wan;

  @Parameters(
      arity = "0..*",
      paramLabel = "ADDRESS...",
      hideParamSyntax = true,
      description = "Addresses of members.")
  private List<String> addresses = new ArrayList<>();

  @Override
  protected void run() {
    if (addresses.isEmpty()) {
      throw usageError("At least one address to join must be specified.");
    }
    int joined = 0;
    for (String address : addresses) {
      try {
        client().put("/v1/agent/join/" + PercentEncoding.encode(address) + (wan ? "?wan=1" : ""));
        joined++;
      } catch (ApiException e) {
        err().println("Error joining address '" + address + "': " + e.getMessage());
      }
    }
    if (joined == 0) {
      throw new ApiException("Failed to join any nodes.");
    }
    println("Successfully joined cluster by contacting " + joined + " nodes.");
  }
}
