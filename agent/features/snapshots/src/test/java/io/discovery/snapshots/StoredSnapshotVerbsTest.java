package io.discovery.snapshots;

import static io.discovery.fixtures.Texts.assertStartsWith;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import io.discovery.command.FakeAgent;
import io.discovery.command.RootCommand;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;

/** Commands for automatic snapshots, with recorded responses. */
class StoredSnapshotVerbsTest extends FakeAgent {
  private static final String LIST =
      """
      [{"Server": "a", "Trouble": "", "Directory": "/d", "Every": "24h0m0s",
        "Due": "2026-12-23T03:15:00Z", "Overdue": false, "Snapshots": [
          {"Name": "20261222T031500Z-52.snap", "Time": "2026-12-22T03:15:00Z", "Size": 900,
           "Index": 52, "Cluster": "x", "Current": true, "Verified": true}]},
       {"Server": "b", "Trouble": "no snapshot can be kept in /d: full; free some",
        "Directory": "/d", "Every": "24h0m0s", "Due": "2026-12-22T03:10:00Z", "Overdue": true,
        "Snapshots": [
          {"Name": "20261222T040000Z-60.snap", "Time": "2026-12-22T04:00:00Z", "Size": 10,
           "Index": 60, "Cluster": "", "Current": false, "Verified": false},
          {"Name": "20261221T031000Z-40.snap", "Time": "2026-12-21T03:10:00Z", "Size": 800,
           "Index": 40, "Cluster": "y", "Current": false, "Verified": true}]}]
      """;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private String answer = LIST;
  private String asked = "";
  private int status = 200;

  @Command(name = "operator", subcommands = OperatorSnapshotsCommand.class)
  static final class Operator {}

  StoredSnapshotVerbsTest() throws IOException {}

  @Override
  protected void answer(HttpExchange exchange) throws IOException {
    asked = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    exchange.getRequestBody().readAllBytes();
    Exchanges.respond(exchange, status, answer);
  }

  private int run(String group, String verb, String... rest) {
    String[] args = new String[rest.length + 3];
    args[0] = group;
    args[1] = verb;
    args[2] = "-http-addr=" + address();
    System.arraycopy(rest, 0, args, 3, rest.length);
    return RootCommand.execute(
        List.of(SnapshotCommand.class, Operator.class),
        new PrintWriter(out, true),
        new PrintWriter(err, true),
        args);
  }

  @Test
  void snapshotsAreListedNewestFirstWithTheirCluster() {
    assertEquals(0, run("snapshot", "list"));
    assertEquals("GET /v1/snapshot/list", asked);
    assertEquals(
        """
        Name                      Time                  Size  Index  Server  Cluster  Verified
        20261222T040000Z-60.snap  2026-12-22T04:00:00Z  10    60     b                no, damaged
        20261222T031500Z-52.snap  2026-12-22T03:15:00Z  900   52     a       current  yes
        20261221T031000Z-40.snap  2026-12-21T03:10:00Z  800   40     b       earlier  yes
        """,
        out.toString());
    assertEquals("b: no snapshot can be kept in /d: full; free some\n", err.toString());
  }

  @Test
  void anOverdueSnapshotIsReportedWithItsCauseAndExitStatus() {
    assertEquals(1, run("operator", "snapshots"));
    assertEquals(
        """
        Server  Last                  Size  Kept  Next                  Directory
        a       2026-12-22T03:15:00Z  900   1     2026-12-23T03:15:00Z  /d
        b       2026-12-21T03:10:00Z  800   2     overdue               /d
        b: no snapshot can be kept in /d: full; free some
        """,
        out.toString());
  }

  @Test
  void theFirstSnapshotIsDueNow() {
    answer = LIST.replace("2026-12-23T03:15:00Z", "1970-01-01T00:00:00Z");
    assertEquals(1, run("operator", "snapshots"));
    assertEquals("now", out.toString().lines().toList().get(1).split(" +", -1)[4]);
  }

  @Test
  void aSnapshotIsRestoredByItsNameOnTheServer() {
    answer = "";
    assertEquals(0, run("snapshot", "restore", "20261222T031500Z-52.snap"));
    assertEquals("PUT /v1/snapshot/restore/20261222T031500Z-52.snap", asked);
    assertEquals("Restored snapshot\n", out.toString());
  }

  @Test
  void anUnknownNameIsReportedAsNeitherFileNorSnapshot() {
    status = 404;
    answer =
        "no server has a snapshot \"x.snap\"; list the snapshots with \"discovery snapshot list\"";
    assertEquals(1, run("snapshot", "restore", "x.snap"));
    assertStartsWith(
        err.toString(),
        "Error restoring snapshot: there is no file x.snap here, and no server has");
  }
}
