package io.discovery.snapshots.verbs;

import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.JsonValues;
import io.discovery.document.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** {@code operator snapshots}: state of the automatic backups. */
@Command(
    name = "snapshots",
    description = {
      "Shows the last automatic snapshot of each server and when the next one is due.",
      "Exits with 1 if a snapshot is overdue, and prints the reason."
    })
public final class OperatorSnapshotsCommand extends ApiVerb {

  @Override
  protected void run() {
    List<Value> servers = JsonValues.items(client().get("/v1/snapshot/list").json());
    Columns table = new Columns("Server", "Last", "Size", "Kept", "Next", "Directory");
    boolean overdue = false;
    for (Value server : servers) {
      List<Value> kept = JsonValues.items(JsonValues.member(server, "Snapshots"));
      Value last = last(kept);
      boolean late = JsonValues.text(server, "Overdue").equals("true");
      overdue |= late;
      table.row(
          JsonValues.text(server, "Server"),
          last == null ? "none" : JsonValues.text(last, "Time"),
          last == null ? "" : JsonValues.text(last, "Size"),
          Integer.toString(kept.size()),
          late ? "overdue" : JsonValues.text(server, "Due"),
          JsonValues.text(server, "Directory"));
    }
    table.print(out());
    for (Value server : servers) {
      String problem = JsonValues.text(server, "Trouble");
      if (!problem.isEmpty()) {
        show(JsonValues.text(server, "Server") + ": " + problem);
      }
    }
    failIf(overdue);
  }

  /** Returns the newest complete snapshot. */
  private static @Nullable Value last(List<Value> kept) {
    return kept.stream()
        .filter(each -> JsonValues.text(each, "Verified").equals("true"))
        .findFirst()
        .orElse(null);
  }
}
