package io.discovery.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/**
 * The end of something on which connections depend.
 *
 * @param name of the holder or the issuer
 */
public record Expiry(Kind kind, String name, Instant from, Instant until) {
  private static final Duration NOTICE = Duration.ofDays(30);

  /**
   * Puppet renews a certificate of 90 days when 30 are left. In its last sixth, the renewal has
   * failed.
   */
  private static final int LAST_SHARE = 6;

  /** What expires. */
  public enum Kind {
    CERTIFICATE,
    AUTHORITY,
    REVOCATION_LIST
  }

  static Expiry of(Kind kind, X509Certificate certificate) {
    return new Expiry(
        kind,
        CertificateNames.principal(certificate),
        certificate.getNotBefore().toInstant(),
        certificate.getNotAfter().toInstant());
  }

  /** Whether operators should be told. */
  public boolean isNear(Instant now) {
    return now.plus(NOTICE).isAfter(until)
        && now.plus(Duration.between(from, until).dividedBy(LAST_SHARE)).isAfter(until);
  }
}
