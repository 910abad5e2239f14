package io.discovery.tls;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The certificate of this agent as other agents see it, for a diagnosis. */
public final class OwnCertificate {
  private final Credentials credentials;

  /** The time in which the certificate with a name is valid. */
  public record Validity(String name, Instant from, Instant until) {}

  /**
   * Reads the files as a start does. Blocks.
   *
   * @param settings must name a certificate
   * @throws IOException with the problem and its remedy
   */
  public OwnCertificate(TlsSettings settings) throws IOException {
    credentials = Credentials.read(settings);
  }

  /** The validity of the own certificate, followed by those of its issuers that are known. */
  public List<Validity> validities() {
    List<X509Certificate> own = credentials.own();
    Stream<X509Certificate> issuers =
        credentials.authorities().stream()
            .filter(each ->
                each.getSubjectX500Principal().equals(own.getLast().getIssuerX500Principal()))
            // A renewed authority may be listed beside the old one.
            .max(Comparator.comparing(each -> each.getNotAfter().toInstant()))
            .stream();
    return Stream.concat(own.stream(), issuers)
        .map(each ->
            new Validity(
                CertificateNames.principal(each),
                each.getNotBefore().toInstant(),
                each.getNotAfter().toInstant()))
        .toList();
  }

  /**
   * Verifies the certificate as an agent with the same settings would.
   *
   * @param server whether other agents also connect to this one
   * @throws CertificateException with the reason for which it would be refused
   */
  public void verify(boolean server) throws CertificateException {
    X509Certificate[] chain = credentials.own().toArray(X509Certificate[]::new);
    credentials.verify(chain, /* server= */ false, /* anyName= */ true);
    if (server) {
      credentials.verify(chain, /* server= */ true, /* anyName= */ false);
    }
  }
}
