package io.discovery.acceptance.git;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Puppet;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The whole way: Puppet declares a source, two servers follow it over SSH, and Hiera reads the
 * result through a client agent.
 */
@Tag("release")
class GitOverSshTest extends Scenario {
  private static final String SECRET = "0123456789abcdef";

  private final Path home = Distribution.directory("git-ssh");
  private Repository repository;
  private String first;
  private String second = "";
  private Sshd sshd;
  private Servers servers;
  private Agent client;

  @BeforeAll
  void start() throws IOException {
    repository = new Repository(home);
    first = repository.push("echo 'motd: one' > common.yaml");
    Path definitions = Files.createDirectories(home.resolve("etc/puppet.d"));
    sshd = closeAtEnd(new Sshd(home));
    servers =
        closeAtEnd(
            new Servers(
                    "git-ssh", 2, 2, _ -> "\"log_level\": \"info\"", "-config-dir=" + definitions)
                .withRaftMultiplier(5));
    servers.start();
    servers.start();
    client = servers.client("puppetserver").ready();
  }

  @Test
  @Order(1)
  @Prerequisite
  void puppetLooksUpAFileOfTheDeclaredSource() throws IOException {
    declare(sshd, repository);
    awaitValue(client, "motd: one\n");
    assertEquals("one", lookup(client));
  }

  /** The interval is an hour, so only a webhook can cause a fetch. */
  @Test
  @Order(2)
  @Prerequisite
  void aSignedWebhookFetchesAPush() throws IOException {
    second = repository.push("echo 'motd: two' > common.yaml");
    assertEquals("403", webhook(client, "X-Hub-Signature-256: sha256=00"));
    String signature =
        repository.shell("printf '{}' | openssl dgst -sha256 -hmac " + SECRET + " -r | cut -c-64");
    assertEquals("202", webhook(client, "X-Hub-Signature-256: sha256=" + signature.strip()));
    awaitValue(client, "motd: two\n");
    assertEquals("two", lookup(client));
  }

  @Test
  @Order(3)
  void aFollowerShowsTheHistoryOfAKey() {
    String history = follower().command("kv", "history", "hiera/common.yaml").text();
    assertTrue(
        history.matches(
            "(?s)%s  \\S+Z  ops <ops@example.lan>  change\n    motd: two\n\n%s .*motd: one\n"
                .formatted(second.substring(0, 12), first.substring(0, 12))),
        history);
  }

  @Test
  @Order(4)
  @Prerequisite
  void aWebhookWithATokenFetchesARevert() throws IOException {
    String _ = repository.push("git revert -n HEAD");
    assertEquals("202", webhook(follower(), "X-Gitlab-Token: " + SECRET));
    awaitValue(client, "motd: one\n");
  }

  @Test
  @Order(5)
  void anotherHostKeyBlocksTheSource() throws IOException {
    sshd.trust("client");
    String _ = repository.push("echo 'motd: forged' > common.yaml");
    Command.Finished refused = client.command("git", "sync").run();
    assertEquals(1, refused.status());
    assertContains(refused.err(), "presents the host key ssh-ed25519 SHA256:");
    assertContains(client.command("git", "status").run().out(), "blocked: host_key");
    awaitValue(client, "motd: one\n");
  }

  @Test
  @Order(6)
  void theLeaderLoadsJGitAndTheClientAgentDoesNot() {
    assertFalse(loadsJGit(client));
    assertTrue(loadsJGit(servers.leader()));
  }

  @Test
  @Order(7)
  void theLogHasNoSecret() {
    assertLacks(servers.leader().logged(), SECRET);
  }

  /** The distribution has only those parts of SSHD and Bouncy Castle that these keys need. */
  @ParameterizedTest
  @Order(8)
  @ValueSource(
      strings = {
        "-t rsa",
        "-t rsa -m PEM",
        "-t rsa -m PKCS8",
        "-t ecdsa",
        "-t ecdsa -m PEM",
        "-t ecdsa -m PKCS8"
      })
  void eachKindOfKeyIsAccepted(String options) throws IOException {
    sshd.trust("host");
    sshd.replaceClientKey(options);
    String _ = repository.push("echo 'motd: key %s' > common.yaml".formatted(options));
    client.command("git", "sync").check();
    awaitValue(client, "motd: key " + options + "\n");
  }

  @ParameterizedTest
  @Order(9)
  @ValueSource(strings = {"-t ed25519", "-t ecdsa -m PEM", "-t ecdsa -m PKCS8"})
  void aKeyWithAPassphraseIsRefused(String options) {
    sshd.replaceClientKey(options + " -N " + SECRET);
    String error = client.command("git", "sync").run().err();
    assertContains(error, "a private key without a passphrase");
  }

  private Agent follower() {
    List<Agent> both = servers.all();
    return both.get(both.getFirst().equals(servers.leader()) ? 1 : 0);
  }

  private void declare(Sshd sshd, Repository repository) {
    assertTrue(
        new Puppet(home)
            .apply(
                """
                class { 'discovery': install_method => none, config_dir => '%s', command => '%s' }
                discovery::git_sync { 'hieradata':
                  source => '%s', branch => 'main', prefix => 'hiera', validate => true, interval => '1h',
                  ssh_key_file => '%s', known_hosts_file => '%s', webhook_secret => Sensitive('%s'),
                }
                """
                    .formatted(
                        home.resolve("etc"),
                        Distribution.BUILT.launcher(),
                        sshd.url(repository.bare()),
                        sshd.clientKey(),
                        sshd.knownHosts(),
                        SECRET)));
  }

  private static void awaitValue(Agent agent, String value) {
    Eventually.awaitEqual(value, () -> agent.http().get("/v1/kv/hiera/common.yaml?raw").body());
  }

  /** Returns the status. */
  private static String webhook(Agent agent, String header) {
    String url = "http://127.0.0.1:" + agent.httpPort() + "/v1/git/webhook/hieradata";
    return Command.of(
            "curl",
            "-s",
            "--noproxy",
            "*",
            "-o",
            "/dev/null",
            "-w",
            "%{http_code}",
            "-H",
            header,
            "-H",
            "Host: discovery.example.lan",
            "-d",
            "{}",
            url)
        .run()
        .out();
  }

  private String lookup(Agent agent) throws IOException {
    Path module = home.resolve("modules/discovery_hiera");
    if (!Files.exists(module)) {
      Files.createSymbolicLink(
          module, Distribution.BUILT.home().resolve("../../../../hiera-backend").normalize());
    }
    Path hiera =
        Files.writeString(
            home.resolve("hiera.yaml"),
            """
            version: 5
            hierarchy:
              - name: discovery
                lookup_key: discovery_hiera
                uri: kv:hiera/common.yaml
                options: { port: %d, timeout: 30 }
            """
                .formatted(agent.httpPort()));
    Path facts = Files.writeString(home.resolve("facts.yaml"), "{\"kernel\": \"Linux\"}");
    return Command.of(
            "puppet",
            "lookup",
            "motd",
            "--render-as=s",
            "--node=web.example.lan",
            "--facts=" + facts,
            "--hiera_config=" + hiera,
            "--confdir=" + home.resolve("conf"),
            "--vardir=" + home.resolve("var"),
            "--publicdir=" + home.resolve("var/public"),
            "--modulepath=" + module.getParent())
        .with("LC_ALL", "C.UTF-8")
        .text()
        .strip();
  }

  private static boolean loadsJGit(Agent agent) {
    return Command.of("ls", "-l", "/proc/" + agent.process().pid() + "/fd")
        .run()
        .out()
        .contains("org.eclipse.jgit.jar");
  }
}
