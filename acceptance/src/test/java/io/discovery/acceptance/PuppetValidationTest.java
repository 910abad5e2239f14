package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Puppet runs with 50 services, whose command is a script that counts its calls. */
class PuppetValidationTest {
  private final PuppetManagedAgent host = new PuppetManagedAgent("validation");
  private final Path command = Distribution.directory("validation-command").resolve("discovery");
  private final Path calls = command.resolveSibling("calls");

  private String manifest(int port, String more) {
    return
"""
class { 'discovery': install_method => 'none', config_dir => '%s', command => '%s' }
Integer[1, 50].each |$n| { discovery::service { "web${n}": port => %d } }
%s
"""
        .formatted(host.etc(), command, port, more);
  }

  private long callsSinceLast() throws IOException {
    long count =
        Files.readAllLines(calls).stream().filter(it -> it.contains("--as-definition")).count();
    Files.writeString(calls, "");
    return count;
  }

  @Test
  void oneProcessValidatesAllDefinitions_andABadOneFailsOnlyItsResource() throws Exception {
    Files.writeString(
        command,
        "#!/bin/sh\necho \"$*\" >>'%s'\nexec '%s' \"$@\"\n"
            .formatted(calls, Distribution.BUILT.launcher()));
    assertTrue(command.toFile().setExecutable(true));
    String raw =
        "discovery::definition { 'db': kind => 'service', id => 'db', content => '{\"service\":"
            + " {\"name\": \"db\", \"port\": %d}}' }";
    assertTrue(host.apply(manifest(80, raw.formatted(5432))));
    assertEquals(1, callsSinceLast());
    assertFalse(host.apply(manifest(80, raw.formatted(5432))));
    assertEquals(0, callsSinceLast());

    String output =
        String.valueOf(
            assertThrows(
                    AssertionError.class, () -> host.apply(manifest(8081, raw.formatted(70_000))))
                .getMessage());
    assertContains(output, "service_db.json]/content: change from", "service.port");
    assertEquals(2, callsSinceLast(), "all, and all but the bad one");
    assertTrue(Files.readString(host.etc().resolve("puppet.d/service_db.json")).contains("5432"));
    assertTrue(
        Files.readString(host.etc().resolve("puppet.d/service_web50.json")).contains("8081"));
  }
}
