package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
