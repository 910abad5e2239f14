package io.discovery.cli.operator;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.OperatorJson.RaftJson;
import io.discovery.api.model.OperatorJson.RaftServer;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.Response;
import io.discovery.command.VerbGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code operator raft}: the servers that replicate the log. */
@Command(
    name = "raft",
    description = "Shows and changes the servers that replicate the cluster's data.",
    subcommands = {
      OperatorRaftCommand.ListPeers.class,
      OperatorRaftCommand.RemovePeer.class,
      OperatorRaftCommand.TransferLeader.class
    })
final class OperatorRaftCommand extends VerbGroup {

  @Command(name = "list-peers", description = "Lists the servers and shows the leader.")
  static final class ListPeers extends ApiVerb {

    @Mixin private FormatOption format;

    @Override
    protected void run() {
      Response answer = client().get("/v1/operator/raft/configuration");
      format.print(answer, () -> print(answer.as(RaftJson.class)));
    }

    private void print(RaftJson raft) {
      Columns table = new Columns("Node", "ID", "Address", "State", "Voter", "RaftProtocol");
      for (RaftServer of : raft.servers()) {
        String state = of.leader() ? "leader" : "follower";
        table.row(of.node(), of.id(), of.address(), state, of.voter(), of.protocolVersion());
      }
      table.print(out());
    }
  }

  @Command(name = "remove-peer", description = "Removes a server from the cluster.")
  static final class RemovePeer extends ApiVerb {

    @Option(names = "-address", paramLabel = "<ip:port>", description = "The server's address.")
    private String address = "";

    @Option(names = "-id", paramLabel = "<uuid>", description = "The server's id.")
    private String id = "";

    @Override
    protected void run() {
      if (address.isEmpty() == id.isEmpty()) {
        throw usageError(
            "Specify the server with either -id or -address; \"discovery operator raft"
                + " list-peers\" shows both.");
      }
      String query =
          id.isEmpty()
              ? "address=" + PercentEncoding.encode(address)
              : "id=" + PercentEncoding.encode(id);
      client().delete("/v1/operator/raft/peer?" + query);
      println(
          id.isEmpty()
              ? "Removed peer with address \"" + address + "\""
              : "Removed peer with id \"" + id + "\"");
    }
  }

  @Command(name = "transfer-leader", description = "Transfers leadership to another server.")
  static final class TransferLeader extends ApiVerb {

    @Option(
        names = "-id",
        paramLabel = "<uuid>",
        description = "ID of the server that should become the leader. Default: any other server.")
    private String id = "";

    @Override
    protected void run() {
      String query = id.isEmpty() ? "" : "?id=" + PercentEncoding.encode(id);
      client().put("/v1/operator/raft/transfer-leader" + query);
      println("Success");
    }
  }
}
