package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ensure => absent} of the class; an acceptance test runs its command on real servers. */
class RemovalTest {
  @TempDir private Path home;

  private static String site(String parameters) {
    return """
    class { 'discovery': %s server => true, hardened => true, status_fact => true, %s }
    discovery::service { 'web': port => 80 }
    discovery::remote_datacenter { 'paris': servers => 'p.lan', ca => '-----BEGIN CERTIFICATE-----' }
    """
        .formatted(Host.REPOSITORY, parameters);
  }

  private static List<String> files(Host host) throws IOException {
    Path root = host.file("");
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(path -> !Files.isDirectory(path))
          .map(path -> root.relativize(path).toString())
          .sorted()
          .toList();
    }
  }

  @Test
  void onlyDataSnapshotsAndOwnDefinitionsStay() throws IOException {
    Host host = new Host("Debian 13", home);
    String own = "etc/discovery/conf.d/own.json";
    String snapshot = "var/lib/discovery-snapshots/1";
    String data = "var/lib/discovery/node-id";
    for (String file : List.of(own, snapshot, data, "etc/discovery/tls/key.pem")) {
      host.write(file, "");
    }
    host.converge(site(""));
    assertTrue(host.has("etc/discovery/puppet.d/service_web.json"));
    host.converge(site("ensure => absent"));
    assertEquals(List.of(own, snapshot, data), files(host));
    host.converge(site("ensure => absent, purge_data => true"));
    assertEquals(List.of(own, snapshot), files(host));
  }

  @OnEachPuppet
  void nothingIsRemovedBeforeTheAgentHasLeft(PuppetVersion version) {
    Catalog catalog = Puppet.of(version).compile(site("ensure => absent")).catalog();
    Map.of(
            catalog.resource("Service", "discovery"), "the agent leaves its cluster",
            catalog.resource("Package", "discovery"), "Service[discovery]",
            catalog.resource("File", "/etc/discovery/agent.json"), "Package[discovery]",
            catalog.resource("File", "/etc/discovery/puppet.d/service_web.json"), "Removal",
            catalog.resource("File", "/etc/discovery/puppet.d/datacenter_paris.pem"), "Removal")
        .forEach(
            (resource, earlier) ->
                assertTrue(
                    String.valueOf(resource.parameters().get("require")).contains(earlier),
                    resource.toString()));
  }

  @ParameterizedTest
  @CsvSource({"Debian 13, false, absent", "Debian 13, true, purged", "Rocky 9, true, absent"})
  void thePackageIsPurgedOnlyWithTheData(String host, boolean purge, String ensure) {
    Catalog catalog =
        Puppet.any().catalog(site("ensure => absent, purge_data => " + purge), Host.facts(host));
    assertEquals(ensure, catalog.resource("Package", "discovery").parameters().get("ensure"));
  }

  @Test
  void anAgentThatIsInstalledByOtherMeansKeepsItsPackageAndService() {
    Catalog catalog =
        Puppet.any()
            .compile("class { 'discovery': ensure => absent, install_method => none }")
            .catalog();
    for (String type : List.of("Package", "Service", "Exec")) {
      assertEquals(List.of(), catalog.titles(type));
    }
    assertFalse(catalog.titles("File").contains("/etc/discovery/tls"));
  }

  @Test
  void theResolverAndPuppetNoLongerAskTheAgent() {
    Map<String, Object> facts = Host.facts("Debian 13");
    facts.put(
        "discovery_resolvers",
        Map.of("active", List.of("dnsmasq"), "forwarding", List.of("dnsmasq")));
    facts.put(
        "discovery_puppet",
        Map.of("config", "/puppet.conf", "settings", Map.of("srv_domain", "query.discovery")));
    Catalog catalog =
        Puppet.any()
            .catalog(
                site("ensure => absent") + "include discovery::forwarder, discovery::puppet_srv",
                facts);
    assertEquals(
        "absent",
        catalog.resource("File", "/etc/dnsmasq.d/discovery.conf").parameters().get("ensure"));
    String command =
        catalog.resource("Exec", "discovery: srv_domain in puppet.conf").parameters().toString();
    assertTrue(command.contains("delete"), command);
  }
}
