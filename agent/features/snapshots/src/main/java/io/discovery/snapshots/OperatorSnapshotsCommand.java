package io.discovery.snapshots;

import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.StatusText;
import io.discovery.snapshots.ServerSnapshotsJson.Stored;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code operator snapshots}: state of the automatic backups. */
@Command(
    name = "snapshots",
    description = {
      "Shows the last automatic snapshot of each server and when the next one is due.",
      "Exits with 1 if a snapshot is overdue, and prints the reason."
    })
public final class OperatorSnapshotsCommand extends ApiVerb {

  @Mixin private FormatOption format;

  @Override
  protected void run() {
    List<ServerSnapshotsJson> servers =
        client().get("/v1/snapshot/list").list(ServerSnapshotsJson.class);
    format.print(servers, () -> print(servers));
    failIf(servers.stream().anyMatch(each -> each.overdue().orElse(false)));
  }

  private void print(List<ServerSnapshotsJson> servers) {
    Columns table = new Columns("Server", "Last", "Size", "Kept", "Next", "Directory");
    for (ServerSnapshotsJson each : servers) {
      Stored last = each.snapshots().stream().filter(Stored::verified).findFirst().orElse(null);
      boolean overdue = each.overdue().orElse(false);
      String due = each.due().equals(Instant.EPOCH.toString()) ? "now" : each.due();
      table.row(
          each.server(),
          last == null ? "none" : last.time(),
          last == null ? "" : last.size(),
          each.snapshots().size(),
          overdue ? StatusText.of("overdue") : due,
          each.directory());
    }
    table.print(out());
    for (ServerSnapshotsJson each : servers) {
      if (!each.trouble().isEmpty()) {
        show(each.server() + ": " + each.trouble());
      }
    }
  }
}
