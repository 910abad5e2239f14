package io.discovery.snapshots.verbs;

import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.JsonValues;
import io.discovery.document.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code snapshot list}. */
@Command(
    name = "list",
    description = {
      "Lists the automatic snapshots of all servers, newest first.",
      "\"earlier\" marks snapshots of a previous cluster, from before the data of all servers was"
          + " lost."
    })
final class SnapshotListCommand extends ApiVerb {

  private record Row(String name, String[] cells) {}

  @Override
  protected void run() {
    List<Value> servers = JsonValues.items(client().get("/v1/snapshot/list").json());
    List<Row> rows = new ArrayList<>();
    for (Value server : servers) {
      String name = JsonValues.text(server, "Server");
      for (Value each : JsonValues.items(JsonValues.member(server, "Snapshots"))) {
        rows.add(row(name, each));
      }
      String problem = JsonValues.text(server, "Trouble");
      if (!problem.isEmpty()) {
        warn(name + ": " + problem);
      }
    }
    rows.sort(Comparator.comparing(Row::name).reversed());
    Columns table = new Columns("Name", "Time", "Size", "Index", "Server", "Cluster", "Verified");
    rows.forEach(each -> table.row(each.cells()));
    table.print(out());
  }

  private static Row row(String server, Value of) {
    String name = JsonValues.text(of, "Name");
    boolean verified = isTrue(of, "Verified");
    String cluster = !verified ? "" : isTrue(of, "Current") ? "current" : "earlier";
    return new Row(
        name,
        new String[] {
          name,
          JsonValues.text(of, "Time"),
          JsonValues.text(of, "Size"),
          JsonValues.text(of, "Index"),
          server,
          cluster,
          verified ? "yes" : "no, damaged"
        });
  }

  private static boolean isTrue(Value of, String key) {
    return JsonValues.text(of, key).equals("true");
  }
}
