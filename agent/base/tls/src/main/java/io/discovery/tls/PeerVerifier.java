package io.discovery.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Accepts a certificate that a trusted authority has issued and that is not revoked. The
 * certificate of a server must also have one of the expected names. The JDK verifies the path to
 * the authority.
 *
 * <p>Puppet's authority is often an intermediate of a company's root, and {@code ca_file} then
 * contains both. A path to that root also exists from its other intermediates, which a peer sends
 * along with its certificate. Puppet refuses those because it has no revocation list of them, and
 * so does this class where {@code crl_file} is set.
 */
final class PeerVerifier extends X509ExtendedTrustManager {
  /** The JDK's verification of a path, for one connection. */
  private interface PathCheck {
    void check(X509Certificate[] chain) throws CertificateException;
  }

  private final X509ExtendedTrustManager pathVerifier;
  private final List<X509CRL> revocations;
  private final boolean requiresLists;
  private final Set<String> names;
  private final boolean altNames;

  /**
   * Creates a verifier.
   *
   * @param requiresLists whether an intermediate that a peer sends counts only if it has signed one
   *     of the lists
   */
  PeerVerifier(
      X509ExtendedTrustManager pathVerifier,
      List<X509CRL> revocations,
      boolean requiresLists,
      Set<String> names,
      boolean altNames) {
    this.altNames = altNames;
    this.pathVerifier = pathVerifier;
    this.revocations = revocations;
    this.requiresLists = requiresLists;
    this.names = names;
  }

  private void check(X509Certificate[] chain, boolean server, PathCheck path)
      throws CertificateException {
    path.check(chain);
    for (X509Certificate each : chain) {
      for (X509CRL list : revocations) {
        if (list.isRevoked(each)) {
          throw new CertificateException(
              "the certificate of " + CertificateNames.principal(each) + " is revoked");
        }
      }
    }
    if (requiresLists) {
      checkIssuers(chain, path);
    }
    if (server && !isExpected(chain[0])) {
      throw new CertificateException(
          ("the certificate of %s matches none of the server names %s; add its certname to"
                  + " server_certnames if the machine is a server")
              .formatted(CertificateNames.principal(chain[0]), names));
    }
  }

  /**
   * The path must also exist without the intermediates that have no list. Names prove nothing here:
   * the peer chooses what it sends and in which order, and an authority can have any name.
   */
  private void checkIssuers(X509Certificate[] chain, PathCheck path) throws CertificateException {
    List<X509Certificate> kept = new ArrayList<>(List.of(chain[0]));
    List<X509Certificate> unlisted = new ArrayList<>();
    for (X509Certificate each : List.of(chain).subList(1, chain.length)) {
      boolean listed = revocations.stream().anyMatch(list -> RevocationLists.isSigned(list, each));
      (listed ? kept : unlisted).add(each);
    }
    if (unlisted.isEmpty()) {
      return;
    }
    try {
      path.check(kept.toArray(X509Certificate[]::new));
    } catch (CertificateException _) {
      // Without a cause, because the log shows the innermost message.
      throw new CertificateException(
          ("the certificate of %s was issued by \"%s\", which is not in ca_file and has no"
                  + " revocation list in crl_file; to trust this issuer, add its certificate to"
                  + " ca_file or its revocation list to crl_file")
              .formatted(
                  CertificateNames.principal(chain[0]),
                  CertificateNames.principal(unlisted.getFirst())));
    }
  }

  /** Returns a verifier that accepts any name. */
  PeerVerifier withoutNames() {
    return new PeerVerifier(pathVerifier, revocations, requiresLists, Set.of(), altNames);
  }

  /** Returns whether the certificate has one of the expected names, or any name is accepted. */
  boolean isExpected(X509Certificate certificate) {
    return names.isEmpty()
        || names.contains(CertificateNames.principal(certificate).toLowerCase(Locale.ROOT))
        || (altNames && !Collections.disjoint(names, CertificateNames.all(certificate)));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, false, path -> pathVerifier.checkClientTrusted(path, type));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain, false, path -> pathVerifier.checkClientTrusted(path, type, socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain, false, path -> pathVerifier.checkClientTrusted(path, type, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, true, path -> pathVerifier.checkServerTrusted(path, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain, true, path -> pathVerifier.checkServerTrusted(path, type, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain, true, path -> pathVerifier.checkServerTrusted(path, type, engine));
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return pathVerifier.getAcceptedIssuers();
  }
}
