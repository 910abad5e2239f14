package io.discovery.cli;

import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.document.Value;
import picocli.CommandLine.Command;

/** {@code operator raft list-peers}. */
@Command(name = "list-peers", description = "Lists the servers and shows the leader.")
final class RaftListPeersCommand extends ApiVerb {

  @Override
  protected void run() {
    Value servers = Json.member(client().get("/v1/operator/raft/configuration").json(), "Servers");
    Columns table = new Columns("Node", "ID", "Address", "State", "Voter", "RaftProtocol");
    if (servers != null) {
      for (Value server : Json.items(servers)) {
        table.row(
            Json.text(server, "Node"),
            Json.text(server, "ID"),
            Json.text(server, "Address"),
            Json.text(server, "Leader").equals("true") ? "leader" : "follower",
            Json.text(server, "Voter"),
            Json.text(server, "ProtocolVersion"));
      }
    }
    table.print(out());
  }
}
