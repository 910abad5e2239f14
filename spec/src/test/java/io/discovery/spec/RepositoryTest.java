package io.discovery.spec;

import static io.discovery.spec.Host.KEY;
import static io.discovery.spec.Host.REPOSITORY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The class {@code discovery}: its parameter {@code repository}, and packages for rpm. */
class RepositoryTest {
  private static final String UPDATE = "discovery: apt reads the repository";

  private static Catalog agent(PuppetVersion version, String family, String parameters) {
    return Puppet.of(version)
        .catalog("class { 'discovery': " + parameters + " }", "os", Map.of("family", family));
  }

  @OnEachPuppet
  void aptGetsOneSourceThatContainsTheKeyBeforeThePackageIsInstalled(PuppetVersion version) {
    Catalog catalog = agent(version, "Debian", REPOSITORY);
    catalog.assertContent(
        "/etc/apt/sources.list.d/discovery.sources",
        """
        Types: deb
        URIs: https://example.lan/discovery/apt
        Suites: stable
        Components: main
        Signed-By:
         -----BEGIN PGP PUBLIC KEY BLOCK-----
         .
         bWFu
         -----END PGP PUBLIC KEY BLOCK-----
        """);
    assertEquals(List.of(UPDATE), catalog.titles("Exec"));
    assertEquals(
        List.of("Package[discovery]"),
        catalog.resource("Class", "Discovery::Repository").parameters().get("before"));
  }

  @Test
  void aptReadsTheListWhenItLacksTheWantedVersion() {
    Map.of(
            "package_ensure => '1.0~rc1'", "madison 'discovery' | grep -qF ' 1.0~rc1 |'",
            "package_name => \"it's\"", "madison 'it'\\''s' | grep -qF '|'")
        .forEach(
            (parameters, end) -> {
              Catalog catalog = agent(PuppetVersion.PUPPET_8, "Debian", REPOSITORY + parameters);
              String unless = "" + catalog.resource("Exec", UPDATE).parameters().get("unless");
              assertTrue(unless.endsWith(end), unless);
            });
  }

  /** This Puppet has no yumrepo_core; {@link OtherModulesTest} has it. */
  @OnEachPuppet
  void dnfVerifiesIndexAndPackagesWithTheKeyOfTheCatalog(PuppetVersion version) {
    Catalog catalog = agent(version, "RedHat", REPOSITORY);
    catalog.assertContent("/etc/pki/rpm-gpg/RPM-GPG-KEY-discovery", KEY);
    catalog.assertContent(
        "/etc/yum.repos.d/discovery.repo",
        """
        [discovery]
        name=discovery
        baseurl=https://example.lan/discovery/rpm
        gpgkey=file:///etc/pki/rpm-gpg/RPM-GPG-KEY-discovery
        enabled=1
        gpgcheck=1
        repo_gpgcheck=1
        metadata_expire=5m
        skip_if_unavailable=1
        """);
    assertEquals(List.of(), catalog.titles("Exec"));
  }

  @Test
  void rpmInstallsAPackageFileOnTheRedHatFamily() {
    String parameters =
        "install_method => 'file', package_checksum => '%s', package_source => '%s'"
            .formatted("0".repeat(64), "/srv/discovery-0.1.0~snapshot2-1.x86_64.rpm");
    Map<String, Object> installed =
        agent(PuppetVersion.PUPPET_8, "RedHat", parameters)
            .resource("Package", "discovery")
            .parameters();
    assertEquals("0.1.0~snapshot2-1", installed.get("ensure"));
    assertEquals("rpm", installed.get("provider"));
    assertEquals("/var/cache/discovery/discovery.rpm", installed.get("source"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "https: | ftp: | parameter 'repository' entry 'url' expects",
        "/discovery/ | /my discovery | parameter 'repository' entry 'url' expects",
        "PUBLIC | PRIVATE | parameter 'repository' entry 'key' expects",
        "}, | }, install_method => 'none' | no effect with install_method none: remove one of them",
      })
  void aWrongRepositoryFailsTheCatalog(String text, String replacement, String part) {
    String parameters = REPOSITORY.replace(text, replacement);
    String message = Puppet.any().refuse("class { 'discovery': " + parameters + " }");
    assertTrue(message.contains(part), message);
  }
}
