package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The class {@code discovery} beside Debian's copies of the modules systemd, apt and yumrepo. */
@Tag("release")
class OtherModulesTest {
  private static final String AGENT =
      "class { 'discovery': hardened => true, " + Host.REPOSITORY + " }\n";
  private static final String UNITS = "etc/systemd/system/";
  private static final String REPO = "etc/yum.repos.d/discovery.repo";

  @TempDir private Path home;

  private Host host(String name) throws IOException {
    Path packaged = SpecPaths.puppetTree("modules").resolve("usr/share/puppet/modules.available");
    Path modules = SpecPaths.home("other-modules");
    for (String module :
        List.of(
            "camptocamp-systemd", "puppetlabs-apt", "puppetlabs-inifile", "puppetlabs-stdlib")) {
      SpecPaths.link(modules.resolve(module.replaceFirst(".*-", "")), packaged.resolve(module));
    }
    Path core = SpecPaths.puppetTree("trixie").resolve("usr/share/puppet/vendor_modules");
    Host host = new Host(name, home, modules, core);
    Files.createDirectories(host.file(UNITS));
    return host;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void bothModulesWriteDropInsOfOneUnit(boolean agentFirst) throws IOException {
    String dropIns =
        """
        ['discovery.service', 'discovery-tls.path'].each |$unit| {
          systemd::dropin_file { $unit: unit => $unit, filename => 'own.conf', content => '' }
        }
        """;
    Host host = host("Rocky 9");
    host.write(UNITS + "discovery.service.d/stale.conf", "");
    host.converge(agentFirst ? AGENT + dropIns : dropIns + AGENT);
    for (String file :
        List.of(
            "discovery.service.d/hardened.conf",
            "discovery.service.d/own.conf",
            "discovery-tls.path.d/puppet.conf",
            "discovery-tls.path.d/own.conf",
            "discovery-puppet.path.d/puppet.conf")) {
      assertTrue(host.has(UNITS + file), file);
    }
    assertFalse(host.has(UNITS + "discovery.service.d/stale.conf"), "the directory is purged");
  }

  @Test
  void aptPurgesOnlyOtherSources() throws IOException {
    Host host = host("Ubuntu 24.04");
    host.write("etc/apt/sources.list.d/stale.list", "");
    host.converge(
        AGENT
            + """
            class { 'apt': purge => { 'sources.list.d' => true } }
            Class['apt::update'] -> Package['discovery']
            """);
    assertTrue(host.has("etc/apt/sources.list.d/discovery.sources"));
    assertFalse(host.has("etc/apt/sources.list.d/stale.list"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "resources { 'yumrepo': purge => true }",
        "file { '/etc/yum.repos.d': recurse => true, purge => true }"
      })
  void theRepositoryOfAnEarlierVersionIsUpdatedAndSurvivesAPurge(String purge) throws IOException {
    Host host = host("AlmaLinux 9");
    host.write("etc/yum.repos.d/stale.repo", "[stale]\nname=stale\n");
    host.write(REPO, "[discovery]\nname=discovery\nbaseurl=https://old.example.lan\ngpgcheck=1\n");
    host.converge(AGENT + purge);
    assertFalse(host.has("etc/yum.repos.d/stale.repo"));
    assertEquals(
        List.of(
            "[discovery]",
            "baseurl=https://example.lan/discovery/rpm",
            "enabled=1",
            "gpgcheck=1",
            "gpgkey=file:///etc/pki/rpm-gpg/RPM-GPG-KEY-discovery",
            "metadata_expire=5m",
            "name=discovery",
            "repo_gpgcheck=1",
            "skip_if_unavailable=1"),
        Files.readAllLines(host.file(REPO)).stream().sorted().toList());
  }

  @Test
  void theRepositoryIsCreatedAndRemoved() throws IOException {
    Host host = host("Rocky 8");
    host.converge(AGENT);
    assertTrue(Files.readString(host.file(REPO)).contains("skip_if_unavailable=1"));
    host.converge(AGENT.replace("hardened => true", "ensure => absent"));
    assertFalse(host.has(REPO));
    assertFalse(host.has("etc/pki/rpm-gpg/RPM-GPG-KEY-discovery"));
  }
}
