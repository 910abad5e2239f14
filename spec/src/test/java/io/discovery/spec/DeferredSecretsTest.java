package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Secrets that a function returns on the node, in every place that may be Sensitive. */
@Tag("slow")
class DeferredSecretsTest {
  private static final String SECRET = "https://s3cr3t.example.lan";

  /** The function is in Puppet itself; the secret exists only as its result. */
  private static final String SITE =
      """
      $plain = Deferred('join', [['https://s3c', 'r3t.example.lan']])
      $hidden = Sensitive($plain)
      class { 'discovery':
        install_method => 'none',
        config_dir     => '%s',
        validate       => false,
        config_hash    => { encrypt => $plain, consul_mirror => { token => $hidden } },
        acl            => { enabled => true, tokens => { agent => $plain } },
        notifications  => {
          smtp     => { password => $plain },
          channels => { a => { url => $hidden, header => { 'X' => $plain } }, b => { args => ['/x', $plain] } },
        },
      }
      discovery::check { 'http': http => $plain, header => { 'X' => $plain }, body => $hidden, interval => 1 }
      discovery::check { 'args': args => ['/x', 1, $plain, Sensitive('y')], interval => 1 }
      discovery::service { 'web': checks => [{ script => $plain, interval => 1 }, { http => $hidden, interval => 1 }] }
      discovery::service { 'db': }
      discovery::check { 'db': script => $plain, interval => 1, service_id => 'db' }
      discovery::watch { 'http': type => nodes, http => $plain, token => $plain }
      discovery::watch { 'shell': type => nodes, handler => $hidden }
      discovery::git_sync { 'git': source => '/git', password => $plain, webhook_secret => $hidden }
      discovery::query { 'db': token => $plain }
      """;

  /** How often each file contains the secret. */
  private static final Map<String, Integer> SECRETS =
      Map.of(
          "agent.json", 3,
          "puppet.d/notify_settings.json", 4,
          "puppet.d/check_http.json", 3,
          "puppet.d/check_args.json", 1,
          "puppet.d/service_web.json", 2,
          "puppet.d/service_db.json", 1,
          "puppet.d/watch_http.json", 2,
          "puppet.d/watch_shell.json", 1,
          "puppet.d/git_sync_git.json", 2,
          "puppet.d/query_db.json", 1);

  @TempDir private Path home;

  @OnEachPuppet
  void theNodeWritesTheSecretsAndDoesNotLogThem(PuppetVersion version) throws IOException {
    for (String preprocess : List.of("true", "false")) {
      Path config = home.resolve(preprocess);
      assertLacks(apply(version, SITE.formatted(config), preprocess), "s3cr3t");
      for (Map.Entry<String, Integer> each : SECRETS.entrySet()) {
        Path file = config.resolve(each.getKey());
        String text = Files.readString(file);
        assertTrue(Json.read(text) instanceof Map, text);
        assertEquals(each.getValue(), text.split('"' + SECRET + '"', -1).length - 1, text);
        assertEquals(
            "rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
      }
    }
  }

  @OnEachPuppet
  void theRunThatRemovesASecretShowsNoDiff_butTheNextOneDoes(PuppetVersion version) {
    String site =
        """
        class { 'discovery': install_method => 'none', config_dir => '%s', validate => false, config_hash => {%s} }
        discovery::check { 'c': http => %s, interval => 1 }
        """;
    Path config = home.resolve("etc");
    String secret = "Sensitive('" + SECRET + "')";
    apply(version, site.formatted(config, "encrypt => " + secret, secret), "true");
    String removal = apply(version, site.formatted(config, "", "'http://a.example.lan'"), "true");
    assertLacks(removal, "s3cr3t");
    String later = apply(version, site.formatted(config, "", "'http://a.example.lan/b'"), "true");
    assertLacks(later, "s3cr3t");
    assertContains(later, "http://a.example.lan/b");
  }

  private String apply(PuppetVersion version, String site, String preprocess) {
    return Ruby.withModules(version, home, "agent.rb", preprocess)
        .reading(site)
        .run()
        .expectSuccess()
        .output();
  }

  @OnEachPuppet
  void theCatalogHasNoSecretAndHidesTheFiles(PuppetVersion version) {
    Catalog catalog = Puppet.of(version).compile(SITE.formatted("/etc/discovery")).catalog();
    assertFalse(catalog.toString().contains("s3cr3t"));
    for (String file : SECRETS.keySet()) {
      assertTrue(catalog.resource("File", "/etc/discovery/" + file).isHidden(), file);
    }
  }
}
