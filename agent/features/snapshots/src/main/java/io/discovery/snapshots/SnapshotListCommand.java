package io.discovery.snapshots;

import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.StatusText;
import io.discovery.snapshots.ServerSnapshotsJson.Stored;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code snapshot list}. */
@Command(
    name = "list",
    description = {
      "Lists the automatic snapshots of all servers, newest first.",
      "If all servers lost their data and formed a new cluster, the old cluster's snapshots are"
          + " marked \"earlier\"."
    })
final class SnapshotListCommand extends ApiVerb {

  private record Row(String server, Stored snapshot) {}

  @Mixin private FormatOption format;

  @Override
  protected void run() {
    List<Row> rows = new ArrayList<>();
    for (var server : client().get("/v1/snapshot/list").list(ServerSnapshotsJson.class)) {
      server.snapshots().forEach(each -> rows.add(new Row(server.server(), each)));
      if (!server.trouble().isEmpty()) {
        warn(server.server() + ": " + server.trouble());
      }
    }
    rows.sort(Comparator.comparing(row -> row.snapshot().name(), Comparator.reverseOrder()));
    format.print(rows, () -> print(rows));
  }

  private void print(List<Row> rows) {
    Columns table = new Columns("Name", "Time", "Size", "Index", "Server", "Cluster", "Verified");
    for (Row row : rows) {
      Stored of = row.snapshot();
      String cluster = !of.verified() ? "" : of.current() ? "current" : "earlier";
      StatusText verified = of.verified() ? StatusText.good("yes") : StatusText.bad("no, damaged");
      table.row(of.name(), of.time(), of.size(), of.index(), row.server(), cluster, verified);
    }
    table.print(out());
  }
}
