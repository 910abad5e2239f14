package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiVerb;
import io.discovery.command.Response;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code operator raft remove-peer}. */
@Command(name = "remove-peer", description = "Removes a server from the cluster.")
final class RaftRemovePeerCommand extends ApiVerb {

  @Option(names = "-address", paramLabel = "<ip:port>", description = "The server's address.")
  private String address = "";

  @Option(names = "-id", paramLabel = "<uuid>", description = "The server's id.")
  private String id = "";

  @Override
  protected void run() {
    if (address.isEmpty() == id.isEmpty()) {
      throw usageError("Name the server with either -id or -address; list-peers shows both.");
    }
    String query =
        id.isEmpty() ? "address=" + ApiClient.encode(address) : "id=" + ApiClient.encode(id);
    Response answer = client().delete("/v1/operator/raft/peer?" + query);
    out()
        .println(
            id.isEmpty()
                ? "Removed peer with address \"" + address + "\""
                : "Removed peer with id \"" + id + "\"");
  }
}
