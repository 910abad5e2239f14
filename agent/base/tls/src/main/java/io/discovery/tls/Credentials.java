package io.discovery.tls;

import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * The certificates of this agent and the authorities that it trusts, as read from the files at one
 * moment. Immutable; any thread.
 */
public final class Credentials {
  private static final char[] NO_PASSWORD = {};

  /** Beginning of a PEM block (RFC 7468). */
  private static final String BEGIN = "-----BEGIN ";

  /** Cipher suites of TLS 1.3 (RFC 8446 §B.4). The configuration selects only those of TLS 1.2. */
  private static final List<String> TLS_1_3_SUITES =
      List.of("TLS_AES_256_GCM_SHA384", "TLS_AES_128_GCM_SHA256", "TLS_CHACHA20_POLY1305_SHA256");

  /** The JDK's name for the authentication type of TLS 1.3. */
  private static final String ANY_AUTH_TYPE = "UNKNOWN";

  private final TlsSettings settings;
  private final SSLContext context;
  private final List<X509Certificate> own;
  private final KeyManager[] keys;
  private final @Nullable PeerVerifier verifier;
  private final String description;
  private final List<X509Certificate> authorities;
  private final List<X509CRL> listsInFile;
  private final List<X509CRL> revocations;
  private final String revokedDigest;

  Credentials(
      TlsSettings settings,
      TlsFiles.Contents contents,
      RevocationLists downloaded,
      @Nullable RsaSigner signer)
      throws IOException {
    this.settings = settings;
    TlsFiles files = settings.files();
    try {
      own =
          files.certificate().isEmpty()
              ? List.of()
              : certificates("cert_file", files.certificate(), contents.certificate());
      KeyManager[] ofJdk = own.isEmpty() ? new KeyManager[0] : keys(files, contents, own);
      keys = signer == null ? ofJdk : SignerKeyManager.wrap(ofJdk, signer);
      List<X509Certificate> listed = new ArrayList<>();
      for (Buffer each : contents.authorities()) {
        listed.addAll(certificates("ca_file", files.authorities(), each));
      }
      listsInFile = List.copyOf(revocations(files, contents.revocations(), listed));
      List<X509CRL> lists =
          Stream.concat(listsInFile.stream(), downloaded.signedBy(listed).stream()).toList();
      listed.removeIf(one -> lists.stream().anyMatch(list -> list.isRevoked(one)));
      revocations = lists;
      authorities = List.copyOf(listed);
      verifier =
          files.authorities().isEmpty()
              ? null
              : new PeerVerifier(
                  pathVerifier(authorities),
                  lists,
                  requiresLists(settings),
                  settings.names(),
                  settings.altNames());
      context = context(keys, verifier);
      checkSuites(settings.cipherSuites(), context);
      SortedSet<String> revoked = RevocationLists.revoked(lists);
      description = describe(own, authorities, revoked.size());
      revokedDigest = RevocationLists.digest(revoked);
    } catch (GeneralSecurityException e) {
      throw new IOException("certificates cannot be used: " + e.getMessage(), e);
    }
  }

  /**
   * Reads the files. Blocks.
   *
   * @throws IOException with the problem and its remedy
   */
  public static Credentials read(TlsSettings settings) throws IOException {
    return new Credentials(settings, settings.files().read(), RevocationLists.NONE, null);
  }

  private static SSLContext context(KeyManager[] keys, @Nullable PeerVerifier verifier)
      throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    // Without a configured authority no certificate is trusted; null would trust the public
    // authorities of the JDK.
    context.init(
        keys, verifier == null ? new TrustManager[0] : new TrustManager[] {verifier}, null);
    return context;
  }

  private static boolean requiresLists(TlsSettings settings) {
    return !settings.files().revocations().isEmpty();
  }

  /**
   * Returns a factory for connections without a certificate, which verifies servers by the
   * authorities and lists of all these credentials.
   */
  static SSLSocketFactory anonymousClient(List<Credentials> all) throws IOException {
    try {
      PeerVerifier verifier =
          new PeerVerifier(
              pathVerifier(all.stream().flatMap(each -> each.authorities.stream()).toList()),
              all.stream().flatMap(each -> each.revocations.stream()).toList(),
              all.stream().anyMatch(each -> requiresLists(each.settings)),
              Set.of(),
              true);
      return context(new KeyManager[0], verifier).getSocketFactory();
    } catch (GeneralSecurityException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static List<X509Certificate> certificates(String configKey, String file, Buffer pem)
      throws IOException {
    List<X509Certificate> found = new ArrayList<>();
    try {
      CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(pem.getBytes()))
          .forEach(each -> found.add((X509Certificate) each));
      checkWhole(pem, found.size());
    } catch (CertificateException e) {
      throw new IOException(
          "%s %s contains no valid PEM certificates (%s); replace the file"
              .formatted(configKey, file, e.getMessage()),
          e);
    }
    if (found.isEmpty()) {
      throw new IOException(configKey + " " + file + " contains no certificate; replace the file");
    }
    return found;
  }

  /**
   * Rejects files with an incomplete last block, as while a file is being written. The JDK ignores
   * such a block.
   */
  private static void checkWhole(Buffer pem, int found) throws CertificateException {
    int begun = pem.toString(StandardCharsets.ISO_8859_1).split(BEGIN, -1).length - 1;
    if (begun > found) {
      throw new CertificateException(
          "only %d of %d PEM blocks are complete".formatted(found, begun));
    }
  }

  private static KeyManager[] keys(
      TlsFiles files, TlsFiles.Contents contents, List<X509Certificate> own)
      throws IOException, GeneralSecurityException {
    PrivateKey key;
    try {
      key = PrivateKeys.read(contents.key().toString(StandardCharsets.ISO_8859_1));
    } catch (GeneralSecurityException | RuntimeException e) {
      throw new IOException(
          "key_file %s contains no valid PEM private key (%s); replace the file with an RSA or EC key that has no passphrase"
              .formatted(files.key(), e.getMessage()),
          e);
    }
    if (!PrivateKeys.matches(key, own.getFirst().getPublicKey())) {
      throw new IOException(
          "key_file %s does not belong to the certificate in cert_file %s; replace both files"
              .formatted(files.key(), files.certificate()));
    }
    // The key store stays in memory. A store of another type would encrypt the key, which takes a
    // third of a second.
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry("own", key, NO_PASSWORD, own.toArray(X509Certificate[]::new));
    KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  /**
   * Returns the revocation lists, verified if a trusted authority issued them. An empty file is
   * valid and contains no list.
   */
  private static List<X509CRL> revocations(
      TlsFiles files, Buffer pem, List<X509Certificate> authorities) throws IOException {
    List<X509CRL> found = new ArrayList<>();
    if (pem.length() == 0) {
      return found;
    }
    try {
      CertificateFactory.getInstance("X.509")
          .generateCRLs(new ByteArrayInputStream(pem.getBytes()))
          .forEach(each -> found.add((X509CRL) each));
      checkWhole(pem, found.size());
      if (found.isEmpty()) {
        throw new IOException(
            "crl_file " + files.revocations() + " contains no revocation list; replace the file");
      }
      for (X509CRL list : found) {
        for (X509Certificate authority : authorities) {
          if (authority.getSubjectX500Principal().equals(list.getIssuerX500Principal())) {
            list.verify(authority.getPublicKey());
          }
        }
      }
    } catch (GeneralSecurityException e) {
      throw new IOException(
          "crl_file %s contains a revocation list that is damaged or cannot be verified with the CA certificates in %s (%s); replace the file"
              .formatted(files.revocations(), files.authorities(), e.getMessage()),
          e);
    }
    return found;
  }

  private static void checkSuites(List<String> wanted, SSLContext context) throws IOException {
    List<String> known = List.of(context.getSupportedSSLParameters().getCipherSuites());
    for (String each : wanted) {
      if (!known.contains(each)) {
        throw new IOException(
            "tls_cipher_suites contains %s, which is not supported; replace it with a supported suite, such as %s"
                .formatted(each, "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384"));
      }
    }
  }

  /** Returns a trust manager that accepts certificates issued by one of these authorities. */
  static X509ExtendedTrustManager pathVerifier(List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (int i = 0; i < authorities.size(); i++) {
      store.setCertificateEntry("authority" + i, authorities.get(i));
    }
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
  }

  private static String describe(
      List<X509Certificate> own, List<X509Certificate> authorities, int revoked) {
    return "name=%s until=%s authorities=%d revoked=%d"
        .formatted(
            own.isEmpty() ? "none" : CertificateNames.principal(own.getFirst()),
            own.isEmpty() ? "never" : own.getFirst().getNotAfter().toInstant(),
            authorities.size(),
            revoked);
  }

  /**
   * Creates an engine. One that knows its server resumes the last session with it, which needs no
   * signature. Sessions end with these credentials, so no revoked certificate has one.
   *
   * @param server null for the engine of a server
   */
  SSLEngine engine(@Nullable InetSocketAddress server) {
    return server == null
        ? configured(context.createSSLEngine(), false)
        : configured(
            context.createSSLEngine(server.getAddress().getHostAddress(), server.getPort()), true);
  }

  /**
   * Creates an engine that requires a certificate of the authority, with any name. It has a context
   * of its own, so that no session is resumed by a connection with other rules.
   */
  SSLEngine engineForAnyName(boolean client) {
    try {
      SSLContext separate = context(keys, verifier == null ? null : verifier.withoutNames());
      SSLEngine engine = configured(separate.createSSLEngine(), client);
      engine.setNeedClientAuth(true);
      return engine;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(
          "internal error: TLS setup failed with certificates that worked before", e);
    }
  }

  private SSLEngine configured(SSLEngine engine, boolean client) {
    engine.setUseClientMode(client);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(settings.protocols().toArray(String[]::new));
    if (!settings.cipherSuites().isEmpty()) {
      List<String> suites = new ArrayList<>(TLS_1_3_SUITES);
      suites.addAll(settings.cipherSuites());
      parameters.setCipherSuites(suites.toArray(String[]::new));
    } else {
      // The runtime allows RSA key exchange for checks. It has no forward secrecy.
      parameters.setCipherSuites(
          Stream.of(parameters.getCipherSuites())
              .filter(suite -> !suite.startsWith("TLS_RSA_"))
              .toArray(String[]::new));
    }
    if (client && settings.protocols().contains("TLSv1.3")) {
      // The peer is an agent, and prefers the same group, X25519. The JDK would also offer a key
      // of P-256, whose tables take a fifth of a client agent's start.
      parameters.setNamedGroups(new String[] {parameters.getNamedGroups()[0]});
    }
    if (!client && verifier != null) {
      if (settings.verifyIncoming()) {
        parameters.setNeedClientAuth(true);
      } else {
        parameters.setWantClientAuth(settings.requestsCertificates());
      }
    }
    engine.setSSLParameters(parameters);
    return engine;
  }

  List<X509Certificate> own() {
    return own;
  }

  List<X509Certificate> authorities() {
    return authorities;
  }

  /** The own certificate, the authorities above it, and their newest revocation lists. */
  List<Expiry> expiries() {
    List<Expiry> found = new ArrayList<>();
    Set<X500Principal> issuers = new HashSet<>();
    X509Certificate next = own.isEmpty() ? null : own.getFirst();
    while (next != null) {
      found.add(Expiry.of(found.isEmpty() ? Expiry.Kind.CERTIFICATE : Expiry.Kind.AUTHORITY, next));
      X500Principal issuer = next.getIssuerX500Principal();
      if (!issuers.add(issuer)) {
        break;
      }
      revocations.stream()
          .filter(
              list -> list.getIssuerX500Principal().equals(issuer) && list.getNextUpdate() != null)
          .map(list ->
              new Expiry(
                  Expiry.Kind.REVOCATION_LIST,
                  issuer.getName(),
                  list.getThisUpdate().toInstant(),
                  list.getNextUpdate().toInstant()))
          .max(Comparator.comparing(Expiry::until))
          .ifPresent(found::add);
      // A renewed authority may be listed beside the old one.
      next =
          Stream.concat(own.stream().skip(1), authorities.stream())
              .filter(each -> each.getSubjectX500Principal().equals(issuer))
              .max(Comparator.comparing(each -> each.getNotAfter().toInstant()))
              .orElse(null);
    }
    return found;
  }

  List<X509CRL> listsInFile() {
    return listsInFile;
  }

  String revokedDigest() {
    return revokedDigest;
  }

  /** Returns a factory for client connections. */
  public SSLSocketFactory socketFactory() {
    return context.getSocketFactory();
  }

  /**
   * Checks a certificate again that was accepted before.
   *
   * @param server whether the peer is the server of the connection
   * @throws CertificateException with the reason if it is no longer accepted
   */
  void verify(X509Certificate[] chain, boolean server, boolean anyName)
      throws CertificateException {
    if (verifier == null) {
      return;
    }
    if (server) {
      (anyName ? verifier.withoutNames() : verifier).checkServerTrusted(chain, ANY_AUTH_TYPE);
    } else {
      verifier.checkClientTrusted(chain, ANY_AUTH_TYPE);
    }
  }

  /** Returns whether a certificate has one of the expected server names. */
  boolean isExpected(X509Certificate certificate) {
    return verifier == null || verifier.isExpected(certificate);
  }

  /** Returns a description for the log. */
  @Override
  public String toString() {
    return description;
  }

  /**
   * Whether no authority was withdrawn since those credentials, and nothing in the chain is
   * revoked.
   */
  boolean stillTrusts(X509Certificate[] chain, Credentials before) {
    return authorities.containsAll(before.authorities)
        && revocations.stream().noneMatch(list -> Stream.of(chain).anyMatch(list::isRevoked));
  }
}
