package io.discovery.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A certificate authority like Puppet's: a root, an intermediate authority that signs, and the
 * revocation lists of both. Certificates have the certname as common name and as DNS name.
 */
public final class TestAuthority {
  private static final Duration VALIDITY = Duration.ofDays(5);

  private record Signer(X500Name name, KeyPair keys) {
    ContentSigner signer() throws OperatorCreationException {
      return new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
    }
  }

  private final Path directory;
  private final Signer root = signer("Puppet Root CA");
  private final Signer signing = signer("Puppet CA");
  private final Set<BigInteger> revoked = new LinkedHashSet<>();
  private long serial = 1;
  private long listNumber;
  private String otherLists = "";
  private Duration validity = VALIDITY;

  /** Writes {@code ca.pem} and {@code crl.pem} there. */
  public TestAuthority(Path directory) {
    this.directory = directory;
    write(
        "ca.pem",
        pem("CERTIFICATE", certificate(root, signing, signing.name(), true))
            + pem("CERTIFICATE", certificate(root, root, root.name(), true)));
    writeLists();
  }

  private static Signer signer(String name) {
    return new Signer(new X500Name("CN=" + name), keys("EC", 256));
  }

  static KeyPair keys(String algorithm, int bits) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
      generator.initialize(bits);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private byte[] certificate(Signer by, Signer of, X500Name subject, boolean authority) {
    return certificate(by, of.keys(), subject, authority, List.of());
  }

  private byte[] certificate(
      Signer by, KeyPair keys, X500Name subject, boolean authority, List<String> names) {
    Instant now = Instant.now();
    try {
      JcaX509v3CertificateBuilder builder =
          new JcaX509v3CertificateBuilder(
              by.name(),
              BigInteger.valueOf(++serial),
              Date.from(now.minus(VALIDITY)),
              Date.from(now.plus(validity)),
              subject,
              keys.getPublic());
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(authority));
      if (!names.isEmpty()) {
        GeneralName[] all =
            names.stream()
                .map(each -> new GeneralName(GeneralName.dNSName, each))
                .toArray(GeneralName[]::new);
        builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(all));
      }
      return builder.build(by.signer()).getEncoded();
    } catch (IOException | OperatorCreationException e) {
      throw new AssertionError(e);
    }
  }

  /** Sets the validity of the certificates issued from now on. */
  public void certifyFor(Duration time) {
    validity = time;
  }

  /** Returns the directory with its files and those that it issued. */
  public Path directory() {
    return directory;
  }

  /** Issues a key and a certificate: {@code NAME.key} and {@code NAME.pem}. */
  public TlsFiles issue(String name) {
    return issue(name, keys("EC", 256));
  }

  TlsFiles issue(String name, KeyPair keys) {
    write(name + ".key", pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
    writeCertificate(name, keys);
    return files(name);
  }

  void writeCertificate(String name, KeyPair keys) {
    byte[] certificate =
        certificate(signing, keys, new X500Name("CN=" + name), false, List.of(name));
    write(name + ".pem", pem("CERTIFICATE", certificate));
  }

  /**
   * Issues a certificate by another intermediate authority of the same root, which follows it in
   * {@code NAME.pem}.
   *
   * @param issuer common name of that authority
   * @param listed whether its revocation list is added to {@code crl.pem}
   */
  TlsFiles issueByAnotherIntermediate(String name, String issuer, boolean listed) {
    Signer other = signer(issuer);
    KeyPair keys = keys("EC", 256);
    write(name + ".key", pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
    byte[] leaf = certificate(other, keys, new X500Name("CN=" + name), false, List.of(name));
    write(
        name + ".pem",
        pem("CERTIFICATE", leaf)
            + pem("CERTIFICATE", certificate(root, other, other.name(), true)));
    if (listed) {
      otherLists += list(other, Set.of());
      writeLists();
    }
    return files(name);
  }

  /** Returns the files of an issued certificate. */
  public TlsFiles files(String name) {
    return new TlsFiles(
        directory.resolve("ca.pem").toString(),
        directory.resolve(name + ".pem").toString(),
        directory.resolve(name + ".key").toString(),
        directory.resolve("crl.pem").toString());
  }

  /** Revokes the certificate that was issued last. */
  public void revokeLast() {
    revoked.add(BigInteger.valueOf(serial));
    writeLists();
  }

  private void writeLists() {
    write("crl.pem", list(signing, revoked) + list(root, Set.of()) + otherLists);
  }

  private String list(Signer of, Set<BigInteger> revoked) {
    Instant now = Instant.now();
    X509v2CRLBuilder builder = new X509v2CRLBuilder(of.name(), Date.from(now));
    builder.setNextUpdate(Date.from(now.plus(VALIDITY)));
    revoked.forEach(each -> builder.addCRLEntry(each, Date.from(now), CRLReason.keyCompromise));
    try {
      builder.addExtension(
          Extension.cRLNumber, false, new CRLNumber(BigInteger.valueOf(++listNumber)));
      return pem("X509 CRL", builder.build(of.signer()).getEncoded());
    } catch (IOException | OperatorCreationException e) {
      throw new AssertionError(e);
    }
  }

  static String pem(String kind, byte[] der) {
    String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(kind, text);
  }

  /** Writes a file as Puppet does: to a temporary file that is then renamed. */
  void write(String name, String text) {
    try {
      Path temporary = directory.resolve("." + name + ".new");
      Files.write(temporary, text.getBytes(StandardCharsets.US_ASCII));
      Files.move(temporary, directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
