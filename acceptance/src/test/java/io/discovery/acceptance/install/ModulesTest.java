package io.discovery.acceptance.install;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.git.Sshd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Git repositories and archives of the Puppet modules. */
@Tag("release")
class ModulesTest {
  private static final String R10K = "r10k puppetfile install";

  @TempDir private Path home;
  private Published published;
  private Path modules;

  @BeforeEach
  void build() {
    published = Published.local(home);
    modules = published.buildModules().resolve("modules");
  }

  @ParameterizedTest
  @ValueSource(strings = {R10K, "g10k -puppetfile -cachedir cache", "librarian-puppet install"})
  void aToolInstallsAllModulesOverFileAndSshAndACatalogCompiles(String tool) throws IOException {
    published.modules(modules).check();
    String puppetfile = Files.readString(published.file("git/Puppetfile"));
    Shell local = environment("local", puppetfile);
    local.run(tool);
    assertInstalled(local);
    try (Sshd sshd = new Sshd(Files.createDirectory(home.resolve("sshd")))) {
      String overSsh = puppetfile.replace(published.url(), sshd.url(published.directory()));
      assertLacks(overSsh, "file:");
      Shell remote = environment("remote", overSsh);
      remote.script(tool).with("GIT_SSH_COMMAND", sshd.command()).check();
      assertInstalled(remote);
      assertCompiles(remote);
    }
  }

  @Test
  void librarianInstallsAModuleFromItsDirectoryInTheSources() throws IOException {
    Shell sources = new Shell(Files.createDirectory(home.resolve("sources")));
    sources.run(
        """
        cp -R "$1/hiera-backend" . && git init --quiet --initial-branch=main && git add .
        git -c user.name=test -c user.email=test@example.test commit --quiet -m sources
        """,
        Published.PROJECT);
    String line =
        "mod 'discovery/discovery_hiera', :git => '%s', :ref => 'main', :path => 'hiera-backend'"
            .formatted("file://" + sources.directory());
    environment("path", line)
        .run(
            "librarian-puppet install && diff -r modules/discovery_hiera ../sources/hiera-backend");
  }

  @Test
  void aWebServerIsEnoughAndAChangedArchiveIsRefused() throws IOException {
    try (WebServer server = new WebServer(home)) {
      server.published().modules(modules).check();
      String puppetfile = Files.readString(published.file("archives/Puppetfile"));
      Shell archives = environment("archives", puppetfile);
      archives.run(R10K);
      assertInstalled(archives);
      Shell git = environment("git", Files.readString(published.file("git/Puppetfile")));
      git.run(R10K);
      assertInstalled(git);

      Shell.changeOneByte(Path.of(git.run("ls $1/discovery_hiera-*", published.file("archives"))));
      Shell changed = environment("changed", puppetfile);
      assertContains(changed.refuse(R10K), "does not match checksum");
      assertFalse(Files.exists(changed.directory().resolve("modules/discovery_hiera")));
    }
  }

  @Test
  void equalModulesGetEqualCommitsAndArchivesWhateverTheSettingsOfTheUser() throws IOException {
    published.modules(modules).check();
    String first = identifiers(published);
    published.modules(published.buildModules().resolve("modules")).check();
    assertEquals(first, identifiers(published));

    Published other = Published.local(Files.createDirectory(home.resolve("another user")));
    Path settings = Files.writeString(home.resolve("settings"), "[commit]\ngpgSign = true\n");
    other
        .modules(other.buildModules().resolve("modules"))
        .with("GIT_CONFIG_GLOBAL", settings.toString())
        .with("GIT_AUTHOR_NAME", "another user")
        .with("TZ", "Asia/Tokyo")
        .check();
    assertEquals(first, identifiers(other));
  }

  @Test
  void aChangeContinuesTheHistoryAndNoPublishedVersionChanges() throws IOException {
    published.modules(modules).check();
    List<String> older =
        List.of(
            Files.readString(published.file("git/Puppetfile")),
            Files.readString(published.file("archives/Puppetfile")));
    Shell git = new Shell(published.file("git/discovery_facts.git"));
    String first = git.run("git rev-parse main");
    String tag = git.run("git tag");

    Files.delete(modules.resolve("discovery_facts/CHANGELOG.md"));
    String message = published.modules(modules).check().output();
    assertContains(message, "The tag " + tag + " stays where it is");
    assertEquals(first + "\n" + first, git.run("git rev-parse main~ $1", tag));
    Shell newer = environment("newer", Files.readString(published.file("git/Puppetfile")));
    newer.run(R10K);
    assertInstalled(newer);

    git.run("sed -i 's/\"version\": \"/&9/' $1", modules.resolve("discovery_facts/metadata.json"));
    published.modules(modules).check();
    String next = git.run("git tag --points-at main");
    assertEquals(tag.replace("v", "v9"), next);
    assertNotEquals(older.getFirst(), Files.readString(published.file("git/Puppetfile")));

    published.buildModules();
    for (int i = 0; i < older.size(); i++) {
      Shell environment = environment("older" + i, older.get(i));
      environment.run(R10K);
      assertInstalled(environment);
    }
  }

  private Shell environment(String name, String puppetfile) throws IOException {
    Path directory = Files.createDirectory(home.resolve(name));
    Files.writeString(directory.resolve("Puppetfile"), puppetfile);
    return new Shell(directory);
  }

  /** The tools add hidden files of their own. */
  private void assertInstalled(Shell environment) {
    assertEquals("", environment.run("diff -r -x '.*' modules $1", modules));
  }

  /** Compiles a service whose port the Hiera module reads from an agent. */
  private static void assertCompiles(Shell environment) {
    try (Agent agent = Agent.server("modules")) {
      agent.command("kv", "put", "hiera", "{\"port\": 4711}").check();
      String catalog =
          environment
              .script(
                  """
                  cat >hiera.yaml <<T
                  version: 5
                  hierarchy:
                    - { name: kv, lookup_key: discovery_hiera, uri: "kv:hiera",
                        options: { port: $1, timeout: 30 } }
                  T
                  echo "include discovery discovery::service { 'web': port => lookup('port') }" >site.pp
                  mkdir facts
                  echo '{"name": "node", "values": {"kernel": "Linux"}}' >facts/node.json
                  puppet catalog compile node --confdir=. --vardir=var --publicdir=var/public --modulepath="$PWD/modules" \\
                    --manifest="$PWD/site.pp" --hiera_config="$PWD/hiera.yaml" --render-as=json \\
                    --facts_terminus=json --server_datadir="$PWD" --client_datadir="$PWD"
                  """,
                  agent.httpPort())
              .withoutCloudFacts()
              .check()
              .output();
      assertContains(catalog, "\\\"port\\\": 4711");
    }
  }

  private static String identifiers(Published published) {
    String found =
        new Shell(published.directory())
            .run("for each in git/*.git; do git -C $each show-ref; done; sha256sum archives/*.gz");
    assertEquals(9, found.lines().count(), found);
    return found;
  }
}
