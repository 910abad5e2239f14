package io.discovery.acceptance.git;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * What docs/integrate/git.md says about files, errors and edits, with one server and {@code
 * file://}.
 */
class GitFilesTest {
  private final Path home = Distribution.directory("git-files");

  private static void declare(Agent agent, String name, Repository repository, String more) {
    agent.drop(
        name + ".yaml",
        "git_sync: [{name: %s, source: 'file://%s', %s}]".formatted(name, repository.bare(), more));
    Eventually.awaitText(
        "the source", () -> agent.http().get("/v1/git/status").body(), "\"Name\":\"" + name + "\"");
  }

  private static void assertBlocked(Agent agent, String why) throws IOException {
    Map<String, String> before = Keys.below(agent, "", "");
    Command.Finished sync = agent.command("git", "sync", "application").run();
    assertEquals(1, sync.status(), sync.output());
    assertContains(sync.err(), why);
    assertContains(agent.logged(), why);
    assertEquals(before, Keys.below(agent, "", ""));
  }

  @Test
  void unusualFilesBecomeKeysOrStopTheirCommit() throws IOException {
    Repository repository = new Repository(home);
    String _ =
        repository.push(
            """
            printf '\\0\\377\\1' > binary; printf 'a\\r\\n' > crlf; : > empty; echo x > .gitignore
            mkdir 'a dir' module; printf u > 'a dir/ü ?#%+.txt'; ln -s crlf link
            git update-index --add --cacheinfo 160000,0123456789012345678901234567890123456789,module
            """);
    try (Agent agent = Agent.server("git-files")) {
      declare(agent, "application", repository, "interval: 1h");
      agent.command("git", "sync").check();
      assertEquals(
          Map.of(
              "application/binary",
              "\0\377\1",
              "application/crlf",
              "a\r\n",
              "application/empty",
              "",
              "application/a dir/ü ?#%+.txt",
              "u"),
          Keys.below(agent, "", ""));
      assertEquals(
          "u", agent.http().get("/v1/kv/application/a%20dir/%C3%BC%20%3F%23%25+.txt?raw").body());
      assertContains(agent.logged(), "submodules (\"link, module\")");

      String _ = repository.push("printf new > crlf; head -c 10M /dev/zero > large");
      assertBlocked(agent, "large: the file is larger than 512 KiB");
      String _ = repository.push("rm large; : > $'latin\\xe4'");
      assertBlocked(agent, "the name is not valid UTF-8");
      String _ = repository.push("rm latin*; : > $'two\\nlines'");
      assertBlocked(agent, "has a character that cannot be printed");
      String _ = repository.push("rm two*; printf 'a: 1\\n b: 2\\n' > broken.yaml");
      assertBlocked(agent, "broken.yaml:2: not valid YAML");
      assertContains(agent.command("why", "consul").run().out(), "broken.yaml:2: ");
      assertContains(
          agent.http().get("/v1/agent/metrics?format=prometheus").body(),
          "discovery_git_problem{file=\"broken.yaml\",kind=\"file\",line=\"2\",source=\"application\"}"
              + " 1");

      declare(agent, "application", repository, "interval: 1s, exclude: ['broken.*']");
      Eventually.awaitEqual("new", () -> agent.http().get("/v1/kv/application/crlf?raw").body());
    }
  }

  @Test
  void errorsDeleteNothingAndEditsAreReportedOrReverted() throws IOException {
    Repository repository = new Repository(home);
    String _ =
        repository.push(
            "mkdir application application-dev; printf 1 | tee application/a application-dev/a >"
                + " /dev/null");
    try (Agent agent = Agent.server("git-errors")) {
      declare(agent, "application", repository, "path: application, branch: main, interval: 1h");
      declare(
          agent,
          "application-dev",
          repository,
          "path: application-dev, interval: 1s, edits: revert");
      agent.command("git", "sync").check();
      edits(agent);

      Path away = Files.move(repository.bare(), home.resolve("away"));
      assertBlocked(agent, "cannot be fetched");
      String _ = repository.shell("git init -q --bare -b main ../origin.git");
      assertBlocked(agent, "is empty; push the branch main");
      String _ = repository.shell("git push -q ../origin.git main:other");
      assertBlocked(
          agent,
          "has no branch main; push it, or set \"branch\" to an existing branch such as other");
      String _ = repository.shell("rm -rf ../origin.git");
      Files.move(away, repository.bare());

      agent.http().put("/v1/kv/application/mine", "by hand").requireSuccess();
      String deletion = repository.push("rm -r application");
      assertBlocked(agent, "the commit deletes 1 of 1 keys");
      assertContains(
          agent.command("git", "diff", "application").run().out(), "delete  application/a\n");
      agent.command("git", "accept", deletion.substring(0, 7)).check();
      assertEquals(
          Set.of("application-dev/a", "application/mine"), Keys.below(agent, "", "").keySet());

      String _ =
          repository.push(
              "git commit -q --amend -m rewritten; mkdir application; : > application/b");
      assertBlocked(agent, "a force push");
      removal(agent);
    }
  }

  private static void edits(Agent agent) throws IOException {
    agent.http().put("/v1/kv/application/a", "edited").requireSuccess();
    agent.http().delete("/v1/kv/application-dev/a").requireSuccess();
    Eventually.awaitText(
        "the report", agent::logged, "keys differ from git name=application keys=application/a");
    Map<String, String> expected = Map.of("application/a", "edited", "application-dev/a", "1");
    Eventually.await("the revert", () -> Keys.below(agent, "", ""), expected::equals);
    assertEquals(1, agent.command("git", "status").run().status());
    agent.command("git", "reset", "application").check();
    assertEquals("1", agent.http().get("/v1/kv/application/a?raw").body());
    agent.command("git", "status").check();
  }

  private static void removal(Agent agent) throws IOException {
    assertEquals(409, agent.http().delete("/v1/git/source/application-dev").status());
    agent.remove("application-dev.yaml");
    Eventually.awaitText("the removal", agent::logged, "git source removed");
    agent.command("git", "forget", "application-dev").check();
    assertLacks(agent.http().get("/v1/git/status").body(), "application-dev");
    assertEquals("1", agent.http().get("/v1/kv/application-dev/a?raw").body());
  }
}
