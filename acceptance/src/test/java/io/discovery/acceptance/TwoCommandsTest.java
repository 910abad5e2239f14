package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static java.nio.file.attribute.PosixFilePermission.GROUP_WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import io.discovery.os.FileTrust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code ./run} as a new user runs it. */
@Tag("main-job")
class TwoCommandsTest {
  private static final Path PROJECT = Distribution.BUILT.home().resolve("../../../..").normalize();

  /** What ./run needs of the project, with the built distribution, as umask 002 leaves it. */
  private static final String OPEN_CLONE =
      """
      mkdir -p "$0/clone/agent/dist/target"
      cp -r --parents run pom.xml LICENSE examples packaging agent/dist/src/main "$0/clone"
      chmod -R g+rwX "$0"
      ln -s "$PWD/agent/dist/target/discovery" "$0/clone/agent/dist/target"
      touch "$0/clone/agent/dist/target/discovery.fingerprint"
      """;

  @Test
  void runStartsAnAgentPrintsExamplesAndStopsOnOneSignal() throws Exception {
    tryExamples(PROJECT);
  }

  @Test
  void theExamplesWorkInACloneThatTheGroupMayWriteAndItsPermissionsStay() throws Exception {
    Path parent = Distribution.directory("umask");
    Command.of("sh", "-ec", OPEN_CLONE, parent.toString()).in(PROJECT).check();
    tryExamples(parent.resolve("clone"));
    for (String each : List.of("", "clone", "clone/examples/conf.d")) {
      assertTrue(Files.getPosixFilePermissions(parent.resolve(each)).contains(GROUP_WRITE), each);
    }
  }

  @Test
  void testsKeepTheirFilesOutsideOfACloneThatTheGroupMayWrite() throws IOException {
    Path clone = Distribution.directory("work");
    Path preferred = clone.resolve("target");
    assertEquals(preferred, WorkDirectory.trusted(preferred));
    Files.setPosixFilePermissions(clone, PosixFilePermissions.fromString("rwxrwxr-x"));
    Path other = WorkDirectory.trusted(preferred);
    assertNull(FileTrust.of(other));
    assertEquals(other, Files.readSymbolicLink(preferred.resolve(other.getFileName())));
    Files.delete(other);
  }

  private static void tryExamples(Path clone) throws Exception {
    int http = Ports.free();
    int dns = Ports.free();
    Path log = Distribution.directory("run").resolve("run.log");
    Path data = Distribution.directory("run-data");
    Process run =
        new ProcessBuilder(
                "./run",
                "-http-port=" + http,
                "-dns-port=" + dns,
                "-server-port=" + Ports.free(),
                "-serf-lan-port=" + Ports.free(),
                "-data-dir=" + data)
            .directory(clone.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      Dig dig = new Dig(dns);
      Eventually.awaitTrue(
          "the output explains how to stop", () -> Files.readString(log).contains("Ctrl-C"));
      assertFalse(Files.readString(log).contains("Building"), "it is built already");
      assertContains(Files.readString(log), "-p " + dns);
      breakable(dig, List.of("1 1 4242 " + node(dig)));
      Path broken = Files.writeString(clone.resolve("target").resolve("broken"), "");
      try {
        breakable(dig, List.of());
      } finally {
        Files.delete(broken);
      }
      breakable(dig, List.of("1 1 4242 " + node(dig)));
    } finally {
      run.destroy();
      assertTrue(run.waitFor(Eventually.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    }
    assertEquals(List.of(), Processes.with("-http-port=" + http));
  }

  @Test
  void helpListsTheCommands() {
    for (String command : List.of("./run", "./test")) {
      Command.Finished help = Command.of(command, "--help").in(PROJECT).check();
      assertContains(help.out(), command);
    }
  }

  @Test
  void runNeedsNoVariableHome() {
    Command.of("env", "-u", "HOME", "-u", "XDG_CACHE_HOME", "./run", "--help").in(PROJECT).check();
  }

  private static void breakable(Dig dig, List<String> answer) {
    Eventually.awaitEqual(answer, () -> dig.brief("breakable.service.discovery.", "SRV"));
  }

  /** Returns the name of this machine's node from the server's own service. */
  private static String node(Dig dig) throws IOException {
    String srv =
        Eventually.await(
                "the server's own service",
                () -> dig.brief("consul.service.discovery.", "SRV"),
                answer -> !answer.isEmpty())
            .getFirst();
    return srv.substring(srv.lastIndexOf(' ') + 1);
  }
}
