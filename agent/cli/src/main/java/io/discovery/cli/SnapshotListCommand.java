package io.discovery.cli;

import io.discovery.command.Columns;
import io.discovery.command.HttpOptions;
import io.discovery.command.TerminalText;
import io.discovery.document.Value;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code snapshot list}. */
@Command(
    name = "list",
    description = {
      "Lists the automatic snapshots of all servers, newest first.",
      "\"earlier\" marks snapshots of a previous cluster, from before the data of all servers was"
          + " lost."
    })
final class SnapshotListCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  private record Row(String name, String[] cells) {}

  @Override
  public Integer call() {
    List<Value> servers = Json.items(http.client().json("/v1/snapshot/list"));
    List<Row> rows = new ArrayList<>();
    PrintWriter err = spec.commandLine().getErr();
    for (Value server : servers) {
      String name = Json.text(server, "Server");
      for (Value each : Json.items(Json.member(server, "Snapshots"))) {
        rows.add(row(name, each));
      }
      String problem = Json.text(server, "Trouble");
      if (!problem.isEmpty()) {
        err.println(TerminalText.of(name + ": " + problem));
      }
    }
    rows.sort(Comparator.comparing(Row::name).reversed());
    Columns table = new Columns("Name", "Time", "Size", "Index", "Server", "Cluster", "Verified");
    rows.forEach(each -> table.row(each.cells()));
    table.print(spec.commandLine().getOut());
    return 0;
  }

  private static Row row(String server, Value of) {
    String name = Json.text(of, "Name");
    boolean verified = isTrue(of, "Verified");
    String cluster = !verified ? "" : isTrue(of, "Current") ? "current" : "earlier";
    return new Row(
        name,
        new String[] {
          name,
          Json.text(of, "Time"),
          Json.text(of, "Size"),
          Json.text(of, "Index"),
          server,
          cluster,
          verified ? "yes" : "no, damaged"
        });
  }

  private static boolean isTrue(Value of, String key) {
    return Json.text(of, key).equals("true");
  }
}
