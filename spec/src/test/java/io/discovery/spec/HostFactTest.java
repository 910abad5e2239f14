package io.discovery.spec;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The facts about a host, with a directory that replaces the root of the host. */
class HostFactTest {
  private static final String CRL = "/puppet-ca/v1/certificate_revocation_list/ca";

  @TempDir private Path home;

  private void write(String path, String text) throws IOException {
    Files.createDirectories(home.resolve(path).getParent());
    Files.writeString(home.resolve(path), text);
  }

  private Map<?, ?> fact(PuppetVersion version, String certificate, String settings)
      throws IOException {
    return fact("discovery_host", version, certificate, settings);
  }

  private Map<?, ?> fact(String name, PuppetVersion version, String certificate, String settings)
      throws IOException {
    write("conf/puppet.conf", "[main]\ncertname = a.lan\nserver = p.lan\n" + settings + "\n");
    return Ruby.fact(version, home, home, name, certificate).json();
  }

  @OnEachPuppet
  void theFactNamesTheCertificateAndItsAuthority(PuppetVersion version) throws IOException {
    assertEquals(
        Map.ofEntries(
            entry("certname", "a.lan"),
            entry("ssldir", home + "/var/lib/puppet/ssl"),
            entry("state_dirs", List.of("/srv/public", home + "/var/state")),
            entry("crl_url", "https://p.lan:8140" + CRL),
            entry("own_tls", false)),
        fact(version, "valid", "publicdir = /srv/public"));
  }

  /** Puppet's agent takes the port of such a server from serverport, also for the authority. */
  @OnEachPuppet
  void theFactListsEveryServerOfServerList(PuppetVersion version) throws IOException {
    assertEquals(
        List.of("https://b.lan:8141" + CRL, "https://c.lan:8150" + CRL),
        fact(version, "missing", "server_list = b.lan:8141,c.lan\nserverport = 8150\nca_port = 1")
            .get("crl_urls"));
  }

  @ParameterizedTest
  @CsvSource({
    "expired, ca_server = ca.lan, https://ca.lan:8140",
    "missing, 'server_list = b.lan:8141,c.lan', https://b.lan:8141",
    "missing, use_srv_records = true, ''",
    "missing, certificate_revocation = false, ''",
  })
  void theFactFollowsPuppetsSettings(String certificate, String setting, String authority)
      throws IOException {
    Map<?, ?> fact = fact(PuppetVersion.PUPPET_8, certificate, setting);
    assertFalse(fact.containsKey("certname"));
    assertEquals(authority.isEmpty() ? null : authority + CRL, fact.get("crl_url"));
  }

  @OnEachPuppet
  void thePuppetFactHasTheSettingsOfTheAgentInAnyRunMode(PuppetVersion version) throws IOException {
    Map<?, ?> fact =
        fact(
            "discovery_puppet",
            version,
            "valid",
            "[agent]\nserver_list = b.lan:8141,c.lan\nuse_srv_records = true");
    assertEquals(List.of("a.lan"), fact.get("names"));
    assertEquals(List.of("b.lan", "c.lan"), fact.get("servers"));
    assertEquals("b.lan", fact.get("authority"));
    assertEquals(Map.of("use_srv_records", "true"), fact.get("settings"));
  }

  @Test
  void thePuppetFactTellsOfAnInstalledPuppetServer() throws IOException {
    PuppetVersion version = PuppetVersion.PUPPET_8;
    assertFalse(fact("discovery_puppet", version, "missing", "").containsKey("is_server"));
    write("usr/bin/puppetserver", "");
    assertEquals(true, fact("discovery_puppet", version, "missing", "").get("is_server"));
  }

  @Test
  void theFactDescribesTheInstalledPackage() throws IOException {
    write("usr/lib/discovery/bin/discovery", "");
    Map<?, ?> older = fact(PuppetVersion.PUPPET_8, "missing", "");
    assertEquals(List.of(), older.get("features"));

    write(
        "usr/share/discovery/features",
        SpecPaths.read(SpecPaths.MODULE.resolveSibling("agent/dist/src/main/deb/features")));
    Map<?, ?> present = fact(PuppetVersion.PUPPET_8, "missing", "");
    assertEquals(
        List.of(
            "certnames",
            "config_fallback",
            "crl_url",
            "crl_url_list",
            "negotiate",
            "protected_key",
            "resolver_check"),
        present.get("features"));
  }

  /** {@code ValidateTest} has the verdicts of the real program. An older one gives none. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ca_file | {"Valid": false, "Tls": true}  | true  | true
          ca_file | {"Valid": true, "Tls": false}  | false | false
          ca_file | {"Valid": false, "Tls": false} | false | true
          ca_file | {"Valid": true}                | true  | false
          ca_file | not JSON                       | false | true
          ca_file |                                | false | true
          service |                                | false | false
          """)
  void theAgentSaysWhetherItHasOwnTls_orElseItGetsNoNewKey(
      String text, @Nullable String verdict, boolean hasKey, boolean own) throws IOException {
    write("etc/discovery/conf.d/site.hcl", text);
    if (verdict != null) {
      String program = "usr/lib/discovery/bin/discovery";
      write(program, "#!/bin/sh\necho '" + verdict + "'\nexit 1\n");
      assertTrue(home.resolve(program).toFile().setExecutable(true));
    }
    if (hasKey) {
      write("etc/discovery/tls/certname", "a.lan");
    }
    assertEquals(own, fact(PuppetVersion.PUPPET_8, "missing", "").get("own_tls"));
  }
}
