package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The type {@code discovery_key_value}, with {@code puppet apply} and real agents. */
class PuppetKeysTest {
  private static final int UNCHANGED = 0;
  private static final int CHANGED = 2;
  private static final int CHANGED_AND_FAILED = 6;
  private static final String MANAGEMENT = "5e0f7a52-6c1d-4b8e-9a37-0d2c4f6b8a1e";
  private static final String SECRET = "not-in-any-log";

  private static final String ACL =
      """
      "acl": {"enabled": true, "default_policy": "deny", "tokens": {"initial_management": "%s"}}
      """
          .formatted(MANAGEMENT);

  private final int port = Ports.free();

  private Agent start(Path home, String configuration) throws IOException {
    int dns = Ports.free();
    Path file =
        Files.writeString(
            home.resolve("agent.json"),
            """
            {"server": true, "bootstrap_expect": 1, "bind_addr": "127.0.0.1", "node_name": "nodea",
             "data_dir": "%s/data", "ports": {"http": %d, "dns": %d, "server": %d, "serf_lan": %d}, %s}
            """
                .formatted(home, port, dns, Ports.free(), Ports.free(), configuration));
    return Agent.of(Distribution.BUILT, home, port, dns, "-config-file=" + file);
  }

  private static String run(Puppet puppet, int status, String manifest, String... options) {
    List<String> all = new ArrayList<>(List.of("--color=false", "--debug", "--show_diff"));
    // These manifests use no facts, and collecting them takes most of a run.
    all.addAll(List.of("--facts_terminus=memory", "--ssldir=$vardir/ssl"));
    all.addAll(List.of(options));
    Command.Finished run = puppet.run(manifest, all.toArray(String[]::new));
    assertLacks(run.output(), SECRET, MANAGEMENT);
    String ofKeys =
        String.join(
            "\n",
            run.output()
                .lines()
                .filter(
                    line -> line.matches("(Notice|Warning|Error|Debug: discovery_key_value): .*"))
                .toList());
    assertEquals(status, run.status(), ofKeys);
    return ofKeys;
  }

  private static List<String> keys(Http http, String prefix) throws IOException {
    return http.get("/v1/kv/" + prefix + "?keys").json().elements().stream()
        .map(Json::text)
        .toList();
  }

  private static String entry(Http http, String key) throws IOException {
    Json entry = http.json("/v1/kv/" + key).get(0);
    return entry.get("Flags").text() + " " + entry.get("Value").text();
  }

  /**
   * The service comes last, and has the tag that the class gives it. It only leaves a file; the
   * test then starts the agent.
   */
  private String manifest(Path home) {
    return """
    Discovery_key_value { port => %1$d, token => Deferred('join', [['%2$s']]), timeout => 300 }
    discovery_key_value {
      'app/':             purge => true;
      'app/kept/':        purge => false;
      'app/port':         value => 8080, flags => 7;
      'app/flags':        flags => 1;
      'app/grün ?#%%+[]': value => 'größer';
      'app/binary':       value => Binary('/wAK');
      'app/password':     value => Sensitive('%3$s');
      'app/late':         value => Deferred('join', [['%3$s']]);
      'app/old':          ensure => absent;
    }
    100.each |$n| { discovery_key_value { "app/many/${n}/n": value => $n } }
    service { 'renamed':
      tag => 'discovery::daemon',
      ensure => running, provider => base, hasstatus => true,
      start => '/usr/bin/touch %4$s', status => '/usr/bin/test -e %4$s',
    }
    """
        .formatted(port, MANAGEMENT, SECRET, home.resolve("started"));
  }

  @Test
  void aRunWaitsForTheAgentThatItStarts_correctsAndPurgesKeys_andThenChangesNothing()
      throws IOException {
    Path home = Distribution.directory("puppet-keys");
    Puppet puppet = new Puppet(home);
    String manifest = manifest(home);
    String late = "--no-preprocess_deferred";
    assertContains(
        run(puppet, UNCHANGED, manifest, late, "--noop"),
        "a noop run does not start the agent",
        "[app/port]/ensure: ");

    CompletableFuture<String> first =
        CompletableFuture.supplyAsync(
            () -> run(puppet, CHANGED, manifest, late), task -> Thread.ofVirtual().start(task));
    Eventually.awaitTrue(
        "Puppet starts the service", () -> first.isDone() || Files.exists(home.resolve("started")));
    try (Agent agent = start(home, ACL)) {
      assertContains(first.join(), "[app/port]/ensure: created");
      Http http = agent.http().withToken(MANAGEMENT);
      assertEquals("0 /wAK", entry(http, "app/binary"));
      assertEquals("größer", http.get("/v1/kv/app/gr%C3%BCn%20%3F%23%25%2B%5B%5D?raw").body());
      assertEquals(SECRET, http.get("/v1/kv/app/late?raw").body());

      List<String> declared = keys(http, "app/");
      List<String> kept = changeByHand(http);
      List<String> before = keys(http, "app/");
      assertContains(
          run(puppet, UNCHANGED, manifest, late, "--noop"),
          "'8080' (noop)",
          "app//odd, app/stray/0, ",
          " and 51 more keys");
      assertEquals(before, keys(http, "app/"));

      assertContains(run(puppet, CHANGED, manifest, late), "purged app//odd, app/stray/0, ");
      kept.addAll(declared);
      assertEquals(kept.stream().sorted().toList(), keys(http, "app"));
      assertEquals("7 ODA4MA==", entry(http, "app/port"));
      assertEquals("1 bWluZQ==", entry(http, "app/flags"));
      assertEquals("9 /wAK", entry(http, "app/binary"));
      assertEquals(SECRET, http.get("/v1/kv/app/password?raw").body());
      Command.Finished found =
          Command.of("grep", "-rle", SECRET, "-e", MANAGEMENT, "" + home.resolve("var")).run();
      assertEquals("", found.output(), "reports and state");

      String last = run(puppet, UNCHANGED, manifest, late);
      assertEquals(4, last.lines().filter(line -> line.contains(" /v1/")).count(), last);
    }
  }

  /** Returns the new keys that a purge must leave alone. */
  private static List<String> changeByHand(Http http) throws IOException {
    for (String key : List.of("app/port", "app/old", "app/kept/k", "apple")) {
      http.put("/v1/kv/" + key, "1").requireSuccess();
    }
    for (int i = 0; i < 150; i++) {
      http.put("/v1/kv/app/stray/" + i, "").requireSuccess();
    }
    http.put("/v1/txn", "[{\"KV\": {\"Verb\": \"set\", \"Key\": \"app//odd\"}}]").requireSuccess();
    http.put("/v1/kv/app/flags", "mine").requireSuccess();
    http.put("/v1/kv/app/binary?flags=9", "x").requireSuccess();
    http.put("/v1/kv/app/password", SECRET + "-either").requireSuccess();
    http.put("/v1/kv/app/late", SECRET + "-either").requireSuccess();
    String session =
        Eventually.await(
                "the node is registered",
                () -> http.put("/v1/session/create", "{}"),
                reply -> reply.status() == 200)
            .json()
            .get("ID")
            .text();
    http.put("/v1/kv/app/lock?acquire=" + session, "").requireSuccess();
    return new ArrayList<>(List.of("app/kept/k", "app/lock", "apple"));
  }

  private static String token(Http http, String rules) throws IOException {
    String name = "limited";
    String quoted = rules.replace("'", "\\\"");
    http.put("/v1/acl/policy", "{\"Name\": \"%s\", \"Rules\": \"%s\"}".formatted(name, quoted))
        .requireSuccess();
    return http.put("/v1/acl/token", "{\"Policies\": [{\"Name\": \"%s\"}]}".formatted(name))
        .requireSuccess()
        .json()
        .get("SecretID")
        .text();
  }

  private static String gitSource(Path home) {
    Command.of(
            "bash",
            "-euc",
            """
            git init -q -b main keys && cd keys && mkdir mine && echo git | tee a >mine/b && git add .
            git -c user.name=ops -c user.email=ops@example.lan commit -qm keys
            """)
        .in(home)
        .with("GIT_CONFIG_GLOBAL", "/dev/null")
        .check();
    return "\"git_sync\": [{\"name\": \"keys\", \"source\": \"%s/keys\", \"prefix\": \"all/git\"}]"
        .formatted(home);
  }

  @Test
  @Tag("release")
  void keysOfGitStay_alsoIfTheTokenMayNotSeeTheirSource() throws IOException {
    Path home = Distribution.directory("puppet-keys-git");
    String configuration = ACL + "," + gitSource(home);
    try (Agent agent = start(home, configuration).ready()) {
      Http http = agent.http().withToken(MANAGEMENT);
      Eventually.awaitTrue("Git's keys", () -> http.get("/v1/kv/all/git/a").status() == 200);
      http.put("/v1/kv/all/stray", "1").requireSuccess();
      String limited = token(http, "key_prefix 'all/git/mine/' { policy = 'write' }");
      String defaults = "Discovery_key_value { port => %d, token => '%s' }\n";
      String keys =
          """
          discovery_key_value {
            'all/git/a': value => 1, token => 'local';
            'all/git/mine/b': ensure => absent;
            'all/git/mine/free': value => 1;
          }
          """;
      Puppet puppet = new Puppet(home);
      assertContains(
          run(puppet, CHANGED_AND_FAILED, defaults.formatted(port, limited) + keys),
          "all/git/a belongs to the Git source keys: change a in Git",
          "all/git/mine/b belongs to the Git source keys");
      String purges =
          "discovery_key_value { default: purge => true; 'all/': token => 'local';"
              + " 'all/git/mine/': }";
      assertContains(
          run(puppet, CHANGED_AND_FAILED, defaults.formatted(port, limited) + purges),
          "all/git/mine/ belongs to the Git source keys, so nothing is purged");
      assertEquals(List.of("all/git/a", "all/git/mine/b", "all/git/mine/free"), keys(http, "all/"));
    }
  }

  @Test
  void aConcurrentWriteStays_andSoDoAllKeysAfterADeniedOrFilteredRead() throws IOException {
    Path home = Distribution.directory("puppet-keys-refused");
    try (Agent agent = start(home, ACL).ready()) {
      Http http = agent.http().withToken(MANAGEMENT);
      Eventually.awaitTrue("the token", () -> http.put("/v1/kv/open/k", "").status() == 200);
      for (String key : List.of("part/stray", "part/hidden", "ro/stray", "race/stray")) {
        http.put("/v1/kv/" + key, "1").requireSuccess();
      }
      String rules =
          "key_prefix 'part/' { policy = 'write' } key 'part/hidden' { policy = 'deny' }"
              + " key_prefix 'ro/' { policy = 'read' } key 'readable' { policy = 'read' }";
      String manifest =
          """
          Discovery_key_value { port => %1$d, token => Sensitive('%2$s') }
          8.each |$n| { discovery_key_value { "race/${n}": value => 1, token => 'local' } }
          Discovery_key_value['race/0'] -> exec { 'another client':
            command => '/usr/bin/curl -sf --noproxy "*" -H "X-Consul-Token: local" -XPUT -d theirs 127.0.0.1:%1$d/v1/kv/race/1',
          } -> Discovery_key_value['race/1']
          discovery_key_value {
            ['denied', 'readable']: value => Sensitive('%3$s');
            ['part/', 'ro/']: purge => true;
            'race/': purge => true, token => 'local';
            'open/': purge => true, token => 'anonymous';
          }
          8.each |$n| { discovery_key_value { "unseen/${n}": ensure => absent, token => 'anonymous' } }
          """
              .formatted(port, token(http, rules), SECRET);
      String denied = "the agent at 127.0.0.1:" + port + " denied access (";
      assertContains(
          run(new Puppet(home), CHANGED_AND_FAILED, manifest),
          "another client has changed race/1 since this run read it",
          "[denied]: Could not evaluate: " + denied,
          "[unseen/0]: Could not evaluate: " + denied,
          "[readable]/ensure: change from 'absent' to 'present' failed: " + denied,
          "give this machine a discovery::policy with write_keys",
          denied + "to some keys of part/, so nothing is purged)",
          "0 of 1 keys are purged; " + denied,
          "may hide keys from a client without a token, so nothing is purged in open/");
      assertEquals("theirs", http.get("/v1/kv/race/1?raw").body());
      assertTrue(keys(http, "race/").contains("race/stray"), "no purge after a failed key");
      assertEquals(List.of("part/hidden", "part/stray"), keys(http, "part/"));
      assertEquals(List.of("ro/stray"), keys(http, "ro/"));
    }
  }

  @Test
  void theTypeTheFunctionAndHieraUseHttpsWithPuppetsCertificates() throws IOException {
    Path home = Distribution.directory("puppet-keys-https");
    PuppetAuthority authority = new PuppetAuthority(home);
    authority.issue("puppetmaster");
    int https = Ports.free();
    Path tls =
        Files.writeString(
            home.resolve("tls.json"),
            "{%s, \"verify_incoming_https\": true}"
                .formatted(authority.configuration("puppetmaster")));
    Path hiera =
        Files.writeString(
            home.resolve("hiera.yaml"),
            """
            version: 5
            hierarchy:
              - name: discovery
                lookup_key: discovery_hiera
                uri: "kv:hiera/"
                options: { port: %d, tls: puppet, nested: true }
            """
                .formatted(https));
    List<String> options = List.of("-config-file=" + tls, "-https-port=" + https);
    try (Agent agent = Agent.server(Distribution.BUILT, home, options).ready()) {
      agent.http().put("/v1/kv/hiera/db/host", "db1").requireSuccess();
      String manifest =
          """
          $none = discovery::endpoints('none', { port => %1$d, tls => 'puppet' })
          Discovery_key_value { port => %1$d, tls => 'puppet', value => "${lookup('db')} ${none}" }
          discovery_key_value { 'seen': ; 'wrong': tls_server_name => 'other' }
          """
              .formatted(https);
      String output =
          run(
              new Puppet(home),
              CHANGED_AND_FAILED,
              manifest,
              "--hiera_config=" + hiera,
              "--localcacert=" + authority.file("ca.pem"),
              "--hostcrl=" + authority.file("crl.pem"),
              "--hostcert=" + authority.file("puppetmaster.pem"),
              "--hostprivkey=" + authority.file("puppetmaster.key"));
      assertContains(output, "[wrong]: Could not evaluate: ", "failed the TLS handshake");
      assertEquals("{host => db1} []", agent.http().get("/v1/kv/seen?raw").body());
    }
  }
}
