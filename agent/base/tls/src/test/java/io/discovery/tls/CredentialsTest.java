package io.discovery.tls;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialsTest {
  @TempDir private Path directory;
  private TestAuthority authority;

  @BeforeEach
  void createAuthority() {
    authority = new TestAuthority(directory);
  }

  static TlsSettings settings(TlsFiles files, String... names) {
    return new TlsSettings(
        files, true, true, true, Set.of(names), TlsSettings.PROTOCOLS, List.of());
  }

  private static String refusal(TlsFiles files) {
    return String.valueOf(
        assertThrows(IOException.class, () -> Credentials.read(settings(files))).getMessage());
  }

  @Test
  void filesWrittenByPuppetAreRead() throws IOException {
    KeyPair keys = TestAuthority.keys("RSA", 2048);
    TlsFiles files = authority.issue("a.example.test", keys);
    // PKCS #1, as Ruby writes it.
    byte[] pkcs1 =
        PrivateKeyInfo.getInstance(keys.getPrivate().getEncoded())
            .parsePrivateKey()
            .toASN1Primitive()
            .getEncoded();
    authority.write("a.example.test.key", TestAuthority.pem("RSA PRIVATE KEY", pkcs1));
    String described = Credentials.read(settings(files)).toString();
    assertContains(described, "name=a.example.test ", "authorities=2 revoked=0");
  }

  @Test
  void authoritiesAreReadFromADirectory() throws IOException {
    Path authorities = Files.createDirectory(directory.resolve("ca"));
    Files.copy(directory.resolve("ca.pem"), authorities.resolve("puppet.pem"));
    assertDoesNotThrow(
        () -> Credentials.read(settings(new TlsFiles(authorities.toString(), "", "", ""))));
    Files.delete(authorities.resolve("puppet.pem"));
    String why = refusal(new TlsFiles(authorities.toString(), "", "", ""));
    assertContains(why, "is empty; put the authority's certificate in");
  }

  @Test
  void aKeyOfAnotherCertificateIsRefused() {
    TlsFiles files = authority.issue("a.example.test");
    authority.writeCertificate("a.example.test", TestAuthority.keys("EC", 256));
    assertContains(refusal(files), "does not belong to the certificate in cert_file");
  }

  @Test
  void anIncompleteFileIsRefused() throws IOException {
    for (String file : List.of("ca.pem", "a.example.test.pem", "a.example.test.key", "crl.pem")) {
      TlsFiles files = authority.issue("a.example.test");
      String whole = Files.readString(directory.resolve(file));
      authority.write(file, whole.substring(0, whole.length() - 60));
      assertContains(refusal(files), file, "replace the file");
      authority.write(file, whole);
    }
  }

  @Test
  void aMissingFileIsNamedWithItsConfigurationKey() throws IOException {
    TlsFiles files = authority.issue("a.example.test");
    Files.delete(directory.resolve("crl.pem"));
    assertContains(refusal(files), "crl_file " + directory.resolve("crl.pem") + " does not exist");
  }

  @Test
  void anEmptyRevocationFileIsValid() {
    TlsFiles files = authority.issue("a.example.test");
    authority.write("crl.pem", "");
    assertDoesNotThrow(() -> Credentials.read(settings(files)));
  }

  @Test
  void revocationListsSignedByAnotherAuthorityAreRefused(@TempDir Path otherDirectory)
      throws IOException {
    TlsFiles files = authority.issue("a.example.test");
    TestAuthority impostor = new TestAuthority(otherDirectory);
    authority.write("crl.pem", Files.readString(impostor.directory().resolve("crl.pem")));
    String why = refusal(files);
    assertContains(why, "contains a revocation list that is damaged or cannot be verified");
  }

  @Test
  void theExpiriesAreThoseOfTheWholeChain() throws IOException {
    List<Expiry> found = Credentials.read(settings(authority.issue("a.example.test"))).expiries();
    assertEquals("a.example.test", found.getFirst().name());
    assertEquals(2, found.stream().filter(it -> it.kind() == Expiry.Kind.AUTHORITY).count());
    assertTrue(found.stream().anyMatch(it -> it.kind() == Expiry.Kind.REVOCATION_LIST));
    assertTrue(found.stream().noneMatch(it -> it.isNear(Instant.now())), found::toString);
  }

  @ParameterizedTest
  @CsvSource({"1825, 31, false", "1825, 29, true", "90, 29, false", "90, 14, true", "90, -1, true"})
  void anExpiryIsNearInItsLastMonthUnlessPuppetWillRenewIt(int days, int left, boolean near) {
    Instant until = Instant.EPOCH.plus(Duration.ofDays(days));
    assertEquals(
        near,
        new Expiry(Expiry.Kind.CERTIFICATE, "a", Instant.EPOCH, until)
            .isNear(until.minus(Duration.ofDays(left))));
  }
}
