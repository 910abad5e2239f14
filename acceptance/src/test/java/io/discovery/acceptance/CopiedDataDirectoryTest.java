package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two running agents have one node id, because a data directory was copied. */
@Tag("release")
class CopiedDataDirectoryTest {
  private static final String DUPLICATE = "duplicate node id";

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to.getParent());
    // cp fails if a running agent renames a temporary file that it has listed.
    Eventually.await(
        "a copy", Command.of("cp", "-aT", from.toString(), to.toString())::check, _ -> true);
  }

  /** Copies the directory of a server while it is stopped. */
  private static void copy(Servers servers, int from, int to) throws IOException {
    servers.all().get(from).kill();
    copy(servers.data(from), servers.data(to));
  }

  private static void awaitPeers(Agent at, Integer... slots) {
    List<String> wanted = List.of(slots).stream().map(each -> "127.0.0." + each).toList();
    Eventually.awaitEqual(
        wanted,
        () ->
            at.http().json("/v1/status/peers").elements().stream()
                .map(each -> each.text().replaceFirst(":.*", ""))
                .sorted()
                .toList());
  }

  private static void assertStops(Agent copy, String original) {
    copy.awaitEnd();
    String last = copy.logged().substring(Math.max(0, copy.logged().lastIndexOf(DUPLICATE)));
    assertEquals(1, copy.process().exitValue(), last);
    assertTrue(last.startsWith(DUPLICATE), last);
    assertContains(last, "the server at " + original + ":", "empty /");
  }

  @Test
  void clientAgentsWithOneIdAreNamedByThemselvesAndByTheServer() throws IOException {
    try (Servers servers = new Servers("copied-client", 1, 1)) {
      Agent server = servers.start().ready();
      Agent original = servers.client("web1").ready();
      Path home = servers.data(0).resolve("../..").normalize();
      copy(home.resolve("web1/data"), home.resolve("web2/data"));
      Agent copy = servers.client("web2").ready();
      for (Agent each : List.of(server, original, copy)) {
        Eventually.await(
            "the log names both nodes and the remedy",
            each::logged,
            log -> log.matches("(?s).*" + DUPLICATE + "=[^\n]*web1@[^\n]*web2@[^\n]*data_dir.*"));
      }
    }
  }

  @Test
  void theCopyOfASingleServerStops() throws IOException {
    try (Servers servers = new Servers("copied-single", 2, 1)) {
      Agent original = servers.start().ready();
      copy(servers, 0, 1);
      original.start().ready();
      assertStops(servers.start(), "127.0.0.1");
      awaitPeers(original, 1);
    }
  }

  @Test
  void onlyTheServerAtTheRecordedAddressKeepsAnId() throws IOException {
    try (Servers servers = new Servers("copied-server", 5, 3)) {
      List<Agent> three = List.of(servers.start(), servers.start(), servers.start());
      three.forEach(Agent::ready);
      Agent first = three.getFirst();

      copy(servers, 1, 3);
      three.get(1).start().ready();
      Agent copy = servers.start();
      assertStops(copy, "127.0.0.2");
      awaitPeers(first, 1, 2, 3);
      three.forEach(each -> assertFalse(each.logged().contains("has moved"), each.logged()));

      // It must not take the place of the original while that is down.
      three.get(1).kill();
      assertStops(copy.start(), "127.0.0.2");
      three.get(1).start().ready();

      // A move: the copy starts while the original is down, which later returns by mistake.
      copy(servers, 2, 4);
      servers.start().ready();
      awaitPeers(first, 1, 2, 5);
      assertStops(three.get(2).start(), "127.0.0.5");

      servers.wipe(3);
      copy.start().ready();
      awaitPeers(first, 1, 2, 4, 5);
    }
  }
}
