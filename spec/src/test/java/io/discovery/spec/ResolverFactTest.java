package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fact {@code discovery_resolvers} on the RedHat family; scripts replace its programs. */
class ResolverFactTest {
  private static final String FACT = "discovery_resolvers";

  @TempDir private Path home;

  private void program(String path, String output) throws IOException {
    Path file = home.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\nprintf '" + output + "'\n");
    assertTrue(file.toFile().setExecutable(true));
  }

  private Map<?, ?> fact() throws IOException {
    program("bin/systemctl", "active\\nenabled\\n");
    return Ruby.fact(PuppetVersion.PUPPET_8, home, home, FACT, "missing")
        .with("PATH", home.resolve("bin") + ":" + System.getenv("PATH"))
        .json();
  }

  @ParameterizedTest
  @CsvSource({"dns=dnsmasq, true", "dns=systemd-resolved, false", "'# dns=dnsmasq', false"})
  void networkManagerIsAResolverOnlyWithItsDnsmasq(String line, boolean active) throws IOException {
    program("usr/sbin/NetworkManager", "[main]\\n" + line + "\\n");
    assertEquals(active ? List.of("networkmanager") : List.of(), fact().get("active"));
  }

  @Test
  void theFactTellsWhetherAnOldBindValidates() throws IOException {
    program("usr/sbin/named", "BIND 9.11.36-RedHat-9.11.36-16.el8_10 (Extended Support Version)");
    for (String setting : List.of("yes", "no")) {
      program("usr/sbin/named-checkconf", "options {\\n\\tdnssec-validation " + setting + ";\\n};");
      Map<?, ?> fact = fact();
      assertEquals("9.11.36", fact.get("bind"));
      assertEquals(setting.equals("yes"), fact.get("bind_validates"));
    }
  }

  /** The class removes what the fact finds. */
  @Test
  void theFactFindsTheFilesOfTheCatalog_butNotThoseOfAnOperator() throws IOException {
    List<String> kinds = List.of("bind", "dnsmasq", "networkmanager", "unbound");
    Map<String, Object> facts = Host.facts("Rocky 9");
    facts.put(FACT, Map.of("forwarding", kinds));
    String manifest = "class { 'discovery::forwarder': ensure => absent }";
    List<Path> files = new ArrayList<>();
    for (String path : Puppet.any().catalog(manifest, facts).titles("File")) {
      if (path.contains("/discovery.") && !path.startsWith("/etc/systemd/")) {
        program(path.substring(1), "");
        files.add(home.resolve(path.substring(1)));
      }
    }
    assertEquals(List.of(), fact().get("forwarding"));

    facts.put(FACT, Map.of("active", List.of("dnsmasq")));
    String written =
        Puppet.any()
            .catalog("include discovery::forwarder", facts)
            .content("/etc/dnsmasq.d/discovery.conf");
    for (Path file : files) {
      Files.writeString(file, written);
    }
    assertEquals(kinds, fact().get("forwarding"));
  }
}
