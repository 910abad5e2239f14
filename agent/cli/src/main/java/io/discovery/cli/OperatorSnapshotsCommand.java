package io.discovery.cli;

import io.discovery.command.Columns;
import io.discovery.command.HttpOptions;
import io.discovery.command.TerminalText;
import io.discovery.document.Value;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code operator snapshots}: state of the automatic backups. */
@Command(
    name = "snapshots",
    description = {
      "Shows the last automatic snapshot of each server and when the next one is due.",
      "Exits with 1 if a snapshot is overdue, and prints the reason."
    })
final class OperatorSnapshotsCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    List<Value> servers = Json.items(http.client().json("/v1/snapshot/list"));
    Columns table = new Columns("Server", "Last", "Size", "Kept", "Next", "Directory");
    boolean overdue = false;
    for (Value server : servers) {
      List<Value> kept = Json.items(Json.member(server, "Snapshots"));
      Value last = last(kept);
      boolean late = Json.text(server, "Overdue").equals("true");
      overdue |= late;
      table.row(
          Json.text(server, "Server"),
          last == null ? "none" : Json.text(last, "Time"),
          last == null ? "" : Json.text(last, "Size"),
          Integer.toString(kept.size()),
          late ? "overdue" : Json.text(server, "Due"),
          Json.text(server, "Directory"));
    }
    PrintWriter out = spec.commandLine().getOut();
    table.print(out);
    for (Value server : servers) {
      String problem = Json.text(server, "Trouble");
      if (!problem.isEmpty()) {
        out.println(TerminalText.of(Json.text(server, "Server") + ": " + problem));
      }
    }
    return overdue ? Main.FAILED : 0;
  }

  /** Returns the newest complete snapshot. */
  private static @Nullable Value last(List<Value> kept) {
    return kept.stream()
        .filter(each -> Json.text(each, "Verified").equals("true"))
        .findFirst()
        .orElse(null);
  }
}
