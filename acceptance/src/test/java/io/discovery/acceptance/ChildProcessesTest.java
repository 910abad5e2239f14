package io.discovery.acceptance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the programs that verbs run notice of the launcher, of signals and of a restart. */
class ChildProcessesTest {
  private static final List<String> VERBS =
      List.of(
          "lock -shell=false job",
          "watch -shell=false -type=key -key=k",
          "rolling -grace=0s -service web --");

  private final Path directory = Distribution.directory("children");
  private final Agent agent = Agent.server("children").ready();
  private final List<Process> verbs = new ArrayList<>();

  @AfterEach
  void end() {
    verbs.forEach(Process::destroy);
    agent.close();
  }

  /** Runs a script in which {@code $0} is the launcher. */
  private Process start(String script) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("/bin/sh", "-c", script, Distribution.BUILT.launcher().toString());
    builder.environment().put("DISCOVERY_HTTP_ADDR", "127.0.0.1:" + agent.httpPort());
    builder.directory(directory.toFile()).redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()));
    verbs.add(builder.start());
    return verbs.getLast();
  }

  private String await(String file, String text) {
    Path path = directory.resolve(file);
    return Eventually.await(
        file + " has " + text,
        () -> Files.exists(path) ? Files.readString(path, ISO_8859_1) : "",
        content -> content.contains(text));
  }

  @Test
  void eachVerbPassesEnvironmentAndArgumentsUnchangedAndStopsItsProgram() throws Exception {
    agent.http().put("/v1/agent/service/register", "{\"Name\": \"web\"}").requireSuccess();
    String caller =
        """
        ulimit -Sn 512
        exec env LC_ALL=xx_XX.UTF-8 CLASSPATH=a.jar JAVA_TOOL_OPTIONS=-Xmx1k role=db a.b=c \
          "latin=$(printf '\\351')" "long=$(printf %%0100000d 1)" %s /bin/sh -c '
          trap "echo stopped >>seen; exit 1" TERM
          cat /proc/$$/environ /proc/$$/cmdline | grep -zv ^CONSUL_ >seen
          ulimit -Sn >>seen
          echo started >>seen; sleep 100 & wait' "$(printf 'caf\\303\\251 \\351')" ''
        """;
    List<String> seen = new ArrayList<>();
    for (String verb : VERBS) {
      seen.add(untilStopped(caller.formatted("\"$0\" " + verb)));
    }
    String direct = untilStopped(caller.formatted("").replace("sleep 100 &", "kill $$;"));
    assertTrue(direct.contains("\0caf\u00c3\u00a9 \u00e9\0"));
    for (int i = 0; i < seen.size(); i++) {
      assertEquals(direct.replace("kill $$;", "sleep 100 &"), seen.get(i), VERBS.get(i));
    }
  }

  @Test
  void aValueKeepsBytesThatAreNotUtf8() throws Exception {
    Process put = start("\"$0\" kv put k \"$(printf 'caf\\351')\"");
    assertEquals(0, put.waitFor());
    assertEquals("Y2Fm6Q==", agent.http().json("/v1/kv/k").get(0).get("Value").text());
  }

  @Test
  void aProgramDoesNotOutliveAKilledLock() throws Exception {
    Eventually.awaitText(
        "a session needs its node", () -> agent.http().text("/v1/catalog/nodes"), "nodea");
    Process lock = start("exec \"$0\" lock job 'sleep 1000 & echo $! is running >seen; wait'");
    long grandchild = Long.parseLong(await("seen", "is running").split(" ", 2)[0]);
    lock.destroyForcibly();
    // A process that has ended has no command, also before it is collected.
    Eventually.awaitTrue(
        "the program has ended",
        () -> ProcessHandle.of(grandchild).flatMap(it -> it.info().command()).isEmpty());
    assertEquals(1, agent.http().get("/v1/session/list").json().elements().size(), "still locked");
  }

  private String untilStopped(String script) throws Exception {
    Files.deleteIfExists(directory.resolve("seen"));
    Process verb = start(script);
    await("seen", "started\n");
    verb.destroy();
    verb.waitFor();
    return await("seen", "stopped\n")
        .replace("0".repeat(99_999), "")
        .replaceAll("(stopped\n)+", "");
  }

  @Test
  void watchAndLockOutlastARestartOfTheirAgent() throws Exception {
    Eventually.awaitText(
        "a session needs its node", () -> agent.http().text("/v1/catalog/nodes"), "nodea");
    Process watch = start("exec \"$0\" watch -type=key -key=k 'cat >>watched'");
    Process holder =
        start("exec \"$0\" lock job 'echo held >held; until [ -e done ]; do sleep .1; done'");
    await("watched", "null");
    await("held", "held");
    Process next = start("exec \"$0\" lock job 'cp done next'");
    Eventually.awaitTrue(
        "the second command waits",
        () -> agent.http().get("/v1/session/list").json().elements().size() == 2);
    agent.signal("TERM");
    agent.awaitEnd();
    await("log", "The watch is paused");
    agent.start().ready();
    agent.http().put("/v1/kv/k", "1").requireSuccess();
    assertEquals(2, await("watched", "MQ==").lines().count());
    Files.writeString(directory.resolve("done"), "done");
    await("next", "done");
    assertEquals(List.of(0, 0, true), List.of(holder.waitFor(), next.waitFor(), watch.isAlive()));
  }
}
