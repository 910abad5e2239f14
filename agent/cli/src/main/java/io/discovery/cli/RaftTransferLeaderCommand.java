package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiVerb;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code operator raft transfer-leader}. */
@Command(name = "transfer-leader", description = "Transfers leadership to another server.")
final class RaftTransferLeaderCommand extends ApiVerb {

  @Option(
      names = "-id",
      paramLabel = "<uuid>",
      description = "Id of the new leader; default any other server.")
  private String id = "";

  @Override
  protected void run() {
    String query = id.isEmpty() ? "" : "?id=" + ApiClient.encode(id);
    client().put("/v1/operator/raft/transfer-leader" + query);
    out().println("Success");
  }
}
