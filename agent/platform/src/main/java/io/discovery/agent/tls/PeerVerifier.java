package io.discovery.agent.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Accepts a certificate that a trusted authority has issued and that is not revoked. The
 * certificate of a server must also have one of the expected names. The JDK verifies the path to
 * the authority.
 */
final class PeerVerifier extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager pathVerifier;
  private final List<X509CRL> revocations;
  private final Set<String> names;

  PeerVerifier(
      X509ExtendedTrustManager pathVerifier, List<X509CRL> revocations, Set<String> names) {
    this.pathVerifier = pathVerifier;
    this.revocations = revocations;
    this.names = names;
  }

  private void check(X509Certificate[] chain, boolean server) throws CertificateException {
    for (X509Certificate each : chain) {
      for (X509CRL list : revocations) {
        if (list.isRevoked(each)) {
          throw new CertificateException(
              "the certificate of " + CertificateNames.principal(each) + " is revoked");
        }
      }
    }
    if (server && !isExpected(chain[0])) {
      throw new CertificateException(
          "the certificate of %s names none of %s; add it to server_certnames if it is a server"
              .formatted(CertificateNames.principal(chain[0]), names));
    }
  }

  /** Returns a verifier that accepts any name. */
  PeerVerifier withoutNames() {
    return new PeerVerifier(pathVerifier, revocations, Set.of());
  }

  /** Returns whether the certificate has one of the expected names, or any name is accepted. */
  boolean isExpected(X509Certificate certificate) {
    return names.isEmpty() || !Collections.disjoint(names, CertificateNames.all(certificate));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    pathVerifier.checkClientTrusted(chain, type);
    check(chain, false);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    pathVerifier.checkClientTrusted(chain, type, socket);
    check(chain, false);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    pathVerifier.checkClientTrusted(chain, type, engine);
    check(chain, false);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    pathVerifier.checkServerTrusted(chain, type);
    check(chain, true);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    pathVerifier.checkServerTrusted(chain, type, socket);
    check(chain, true);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    pathVerifier.checkServerTrusted(chain, type, engine);
    check(chain, true);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return pathVerifier.getAcceptedIssuers();
  }
}
