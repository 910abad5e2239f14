package io.discovery.snapshots;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertStartsWith;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.command.FakeAgent;
import io.discovery.command.RootCommand;
import io.discovery.fixtures.Exchanges;
import io.discovery.snapshots.archive.ArchiveWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands for snapshots, with recorded responses. */
class SnapshotVerbsTest extends FakeAgent {
  @TempDir Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private byte[] archive = archive();
  private byte[] received = {};
  private int status = 200;
  private String asked = "";

  SnapshotVerbsTest() throws IOException {}

  private static byte[] archive() throws IOException {
    Command put = new Command.KvPut("key", new byte[] {1}, 0, OptionalLong.empty());
    Snapshot snapshot = Apply.apply(Snapshot.EMPTY, 17, 1_700_000_000_000L, put).next();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ArchiveWriter.write(snapshot, 3, List.of("127.0.0.1:8300"), "", bytes);
    return bytes.toByteArray();
  }

  @Override
  protected void answer(HttpExchange exchange) throws IOException {
    asked = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    received = exchange.getRequestBody().readAllBytes();
    exchange.getResponseHeaders().set("X-Consul-Index", "17");
    boolean get = exchange.getRequestMethod().equals("GET");
    byte[] body = status != 200 ? "disk is full".getBytes(StandardCharsets.UTF_8) : archive;
    byte[] sent = get || status != 200 ? body : new byte[0];
    Exchanges.respond(exchange, status, sent);
  }

  private int run(String... args) {
    return RootCommand.execute(
        List.of(SnapshotCommand.class),
        new PrintWriter(out, true),
        new PrintWriter(err, true),
        args);
  }

  private int ask(String verb, String... rest) {
    String[] args = new String[rest.length + 3];
    args[0] = "snapshot";
    args[1] = verb;
    args[2] = "-http-addr=" + address();
    System.arraycopy(rest, 0, args, 3, rest.length);
    return run(args);
  }

  private Path file(String name) {
    return directory.resolve(name);
  }

  private List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(each -> String.valueOf(each.getFileName())).sorted().toList();
    }
  }

  @Test
  void aSavedSnapshotIsCompleteAndReadableByItsOwnerOnly() throws IOException {
    Files.writeString(file("backup.snap"), "an older one");
    assertEquals(0, ask("save", file("backup.snap").toString()));
    assertEquals("Saved and verified snapshot to index 17\n", out.toString());
    assertEquals("GET /v1/snapshot", asked);
    assertArrayEquals(archive, Files.readAllBytes(file("backup.snap")));
    assertEquals(
        "rw-------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(file("backup.snap"))));
    assertEquals(List.of("backup.snap"), names());
  }

  @Test
  void aSnapshotCanBeWrittenToAPipe() throws Exception {
    Path pipe = file("pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    FutureTask<byte[]> reader = new FutureTask<>(() -> Files.readAllBytes(pipe));
    Thread.ofVirtual().start(reader);
    assertEquals(0, ask("save", pipe.toString()));
    assertFalse(Files.isRegularFile(pipe), "the pipe was replaced");
    assertArrayEquals(archive, reader.get(1, TimeUnit.MINUTES));
    assertEquals("", out.toString());
    assertEquals("Saved and verified snapshot to index 17\n", err.toString());
    assertEquals(List.of("pipe"), names());
  }

  @Test
  void aSymbolicLinkIsKeptAndItsTargetReplaced() throws IOException {
    Files.writeString(file("monday.snap"), "an older one");
    Files.createSymbolicLink(file("latest.snap"), Path.of("monday.snap"));
    assertEquals(0, ask("save", file("latest.snap").toString()));
    assertTrue(Files.isSymbolicLink(file("latest.snap")));
    assertArrayEquals(archive, Files.readAllBytes(file("monday.snap")));
    assertEquals(List.of("latest.snap", "monday.snap"), names());
  }

  @Test
  void staleReadsAreRequested() {
    assertEquals(0, ask("save", "-stale", file("backup.snap").toString()));
    assertEquals("GET /v1/snapshot?stale=", asked);
  }

  @Test
  void aDamagedSnapshotIsNotSaved() throws IOException {
    archive[archive.length / 2] ^= 1;
    Files.writeString(file("backup.snap"), "an older one");
    assertEquals(1, ask("save", file("backup.snap").toString()));
    assertStartsWith(err.toString(), "Error verifying snapshot file: failed to ");
    assertEquals("an older one", Files.readString(file("backup.snap")));
    assertEquals(List.of("backup.snap"), names());
  }

  @Test
  void errorsOfTheAgentArePrinted() throws IOException {
    status = 500;
    assertEquals(1, ask("save", file("backup.snap").toString()));
    assertEquals(
        "Error saving snapshot: Unexpected response code: 500 (disk is full)\n", err.toString());
    assertEquals(List.of(), names());
    Files.write(file("backup.snap"), archive);
    err.getBuffer().setLength(0);
    assertEquals(1, ask("restore", file("backup.snap").toString()));
    assertEquals(
        "Error restoring snapshot: Unexpected response code: 500 (disk is full) (file %s)\n"
            .formatted(file("backup.snap")),
        err.toString());
  }

  @Test
  void anUnwritableTargetIsReported() {
    assertEquals(1, ask("save", file("none").resolve("backup.snap").toString()));
    assertStartsWith(err.toString(), "Error writing unverified snapshot file: ");
    assertContains(err.toString(), "no such file or directory");
  }

  @Test
  void restoreSendsTheWholeFile() throws IOException {
    Files.write(file("backup.snap"), archive);
    assertEquals(0, ask("restore", file("backup.snap").toString()));
    assertEquals("PUT /v1/snapshot", asked);
    assertArrayEquals(archive, received);
    assertEquals("Restored snapshot\n", out.toString());
  }

  @Test
  void inspectPrintsTheMetadata() throws IOException {
    Files.write(file("backup.snap"), archive);
    assertEquals(0, run("snapshot", "inspect", file("backup.snap").toString()));
    assertEquals(
        """
        ID           3-17-1700000000000
        Size         (some)
        Index        17
        Term         3
        Version      1

        """,
        out.toString().replaceFirst("Size {9}[0-9]+", "Size         (some)"));
    assertEquals("", err.toString());
  }

  @Test
  void aFileThatIsNoSnapshotIsRefused() throws IOException {
    Files.writeString(file("text"), "hello");
    assertEquals(1, run("snapshot", "inspect", file("text").toString()));
    assertTrue(err.toString().startsWith("Error verifying snapshot: failed to "), err::toString);
    assertContains(err.toString(), file("text").toString());
  }

  @Test
  void exactlyOneFileIsRequired() {
    for (String verb : List.of("inspect", "restore", "save")) {
      err.getBuffer().setLength(0);
      assertEquals(1, run("snapshot", verb));
      assertEquals("Missing FILE argument\n", err.toString());
      err.getBuffer().setLength(0);
      assertEquals(1, run("snapshot", verb, "a", "b"));
      assertEquals("Too many arguments (expected 1, got 2)\n", err.toString());
    }
    for (String verb : List.of("inspect", "restore")) {
      err.getBuffer().setLength(0);
      assertEquals(1, run("snapshot", verb, file("none").toString()));
      assertEquals(
          "Error opening snapshot file: " + file("none") + ": no such file or directory\n",
          err.toString());
    }
  }
}
