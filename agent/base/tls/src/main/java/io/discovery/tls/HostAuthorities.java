package io.discovery.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Trusts the authorities in this machine's own certificate file, as curl and OpenSSL do.
 * Organizations install their own authorities there. The list of the Java runtime is used only if
 * there is no such file.
 *
 * <p>The attributes of the file are read for every certificate that is checked, and its content if
 * the file has changed. This blocks. Any thread.
 */
public final class HostAuthorities extends X509ExtendedTrustManager {
  private static final System.Logger LOG = System.getLogger("io.discovery.tls");

  /**
   * Environment variable with the path of another file, as in OpenSSL and most programs with their
   * own TLS.
   */
  private static final String VARIABLE = "SSL_CERT_FILE";

  /** Paths of the file on Debian, Red Hat, SUSE and Alpine. */
  static final List<Path> DEFAULT_FILES =
      List.of(
          Path.of("/etc/ssl/certs/ca-certificates.crt"),
          Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
          Path.of("/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem"),
          Path.of("/etc/ssl/ca-bundle.pem"),
          Path.of("/etc/ssl/cert.pem"));

  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

  private final List<Path> files;
  private @Nullable FileVersion version;
  private @Nullable X509ExtendedTrustManager authorities;

  /** The state of the file at one moment. A replaced file has another key. */
  private record FileVersion(Path file, @Nullable Object key, FileTime changed, long size) {}

  private HostAuthorities(List<Path> files) {
    this.files = files;
  }

  /**
   * Creates a trust manager that reads the file with the first check.
   *
   * @param environment environment variables, which may contain the path of the file
   */
  public static HostAuthorities of(Map<String, String> environment) {
    String configured = environment.getOrDefault(VARIABLE, "");
    return new HostAuthorities(configured.isEmpty() ? DEFAULT_FILES : List.of(Path.of(configured)));
  }

  private synchronized X509ExtendedTrustManager current() throws CertificateException {
    FileVersion found = find();
    X509ExtendedTrustManager known = authorities;
    if (known == null || (found != null && !found.equals(version))) {
      known = read(found, known);
      authorities = known;
      version = found;
    }
    return known;
  }

  private @Nullable FileVersion find() {
    for (Path file : files) {
      try {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return new FileVersion(
            file, attributes.fileKey(), attributes.lastModifiedTime(), attributes.size());
      } catch (IOException e) {
        // The file belongs to another distribution, or is being replaced.
      }
    }
    return null;
  }

  private static X509ExtendedTrustManager read(
      @Nullable FileVersion found, @Nullable X509ExtendedTrustManager before)
      throws CertificateException {
    try {
      if (found != null) {
        List<X509Certificate> certificates = certificates(found.file());
        if (!certificates.isEmpty()) {
          return Credentials.pathVerifier(certificates);
        }
        LOG.log(
            System.Logger.Level.WARNING,
            "%s contains no valid CA certificate, so the agent trusts %s instead"
                .formatted(
                    found.file(),
                    before == null
                        ? "the Java runtime's authorities"
                        : "the previous authorities"));
      }
      return before == null ? runtimeAuthorities() : before;
    } catch (IOException | GeneralSecurityException e) {
      throw new CertificateException(
          "the certificate authorities of this machine cannot be read: " + e, e);
    }
  }

  /** Certificates that Java cannot parse are skipped. */
  private static List<X509Certificate> certificates(Path file)
      throws IOException, CertificateException {
    List<X509Certificate> found = new ArrayList<>();
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    Matcher each = CERTIFICATE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    while (each.find()) {
      byte[] pem = each.group().getBytes(StandardCharsets.ISO_8859_1);
      try {
        found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(pem)));
      } catch (CertificateException e) {
        LOG.log(System.Logger.Level.DEBUG, "certificate skipped file=" + file + " why=" + e);
      }
    }
    return found;
  }

  private static X509ExtendedTrustManager runtimeAuthorities() throws GeneralSecurityException {
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init((KeyStore) null);
    return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    current().checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    current().checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    current().checkClientTrusted(chain, type, engine);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    current().checkServerTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    String host =
        socket instanceof SSLSocket tls && tls.getHandshakeSession() != null
            ? nameWithUnderscore(tls.getHandshakeSession().getPeerHost(), tls.getSSLParameters())
            : null;
    if (host == null) {
      current().checkServerTrusted(chain, type, socket);
    } else {
      checkServerAndName(chain, type, host);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    String host = nameWithUnderscore(engine.getPeerHost(), engine.getSSLParameters());
    if (host == null) {
      current().checkServerTrusted(chain, type, engine);
    } else {
      checkServerAndName(chain, type, host);
    }
  }

  private void checkServerAndName(X509Certificate[] chain, String type, String host)
      throws CertificateException {
    // The JDK would check the host name too, and rejects every name with an underscore.
    current().checkServerTrusted(chain, type);
    if (!CertificateNames.covers(chain[0], host)) {
      throw new CertificateException("No name matching " + host + " found");
    }
  }

  /** The host, if it has an underscore and is to be checked; otherwise null. */
  private static @Nullable String nameWithUnderscore(@Nullable String host, SSLParameters tls) {
    String algorithm = tls.getEndpointIdentificationAlgorithm();
    boolean isChecked = algorithm != null && !algorithm.isEmpty();
    return isChecked && host != null && host.indexOf('_') >= 0 ? host : null;
  }

  /** Returns an empty array; only a server sends this list, to its clients. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
