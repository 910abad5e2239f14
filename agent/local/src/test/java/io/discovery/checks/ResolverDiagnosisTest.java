package io.discovery.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResolverDiagnosisTest {
  private static final String SHA256_OF_ABC =
      "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

  @TempDir private Path directory;

  @BeforeEach
  void everythingIsInOrder() throws IOException {
    Files.writeString(file(), "abc");
    Files.writeString(resolvConf(), "#nameserver 192.0.2.1\nnameserver 127.0.0.53\n");
  }

  private Path file() {
    return directory.resolve("discovery.conf");
  }

  private Path resolvConf() {
    return directory.resolve("resolv.conf");
  }

  private ResolverDiagnosis diagnosis() {
    return new ResolverDiagnosis(
        new CheckKind.Resolver("", file().toString(), SHA256_OF_ABC, "dnsmasq"), resolvConf());
  }

  private void assertCause(String cause, boolean stopped) {
    CheckResult result = diagnosis().failed("x", stopped);
    assertEquals(CheckStatus.CRITICAL, result.status());
    assertTrue(result.output().startsWith("x: " + cause), result.output());
  }

  @Test
  void aDamagedFileIsAWarningWhileNamesStillResolve() throws IOException {
    assertEquals(CheckStatus.PASSING, diagnosis().resolved("x").status());
    Files.delete(file());
    assertEquals(CheckStatus.WARNING, diagnosis().resolved("x").status());
  }

  @Test
  void aChangedOrMissingFileIsNamedFirst() throws IOException {
    Files.writeString(file(), "abd");
    assertCause(file() + " was changed", /* stopped= */ true);
    Files.delete(file());
    assertCause(file() + " is missing", /* stopped= */ true);
  }

  @Test
  void aStoppedResolverIsNamed() {
    assertCause("dnsmasq is not running", /* stopped= */ true);
  }

  @Test
  void aResolvConfThatBypassesTheResolverIsNamed() throws IOException {
    Files.writeString(resolvConf(), "search lan\nnameserver\t192.0.2.201\nnameserver 127.0.0.1\n");
    assertCause(resolvConf() + " sends queries to 192.0.2.201", /* stopped= */ false);
  }

  @Test
  void otherwiseTheResolverDoesNotUseTheFile() {
    assertCause("dnsmasq does not forward as configured in " + file(), /* stopped= */ false);
  }
}
