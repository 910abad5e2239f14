package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.document.Durations;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.tls.HostAuthorities;
import io.netty.handler.ssl.util.TrustManagerFactoryWrapper;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.net.TrustOptions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** TLS options of network checks, and their warning about certificates that expire soon. */
final class Certificates {
  /** Verifying certificates blocks and takes a while, so it runs on a worker thread. */
  static final SSLEngineOptions ENGINE = new JdkSSLEngineOptions().setUseWorkerThread(true);

  private static final TrustOptions HOST =
      TrustOptions.wrap(new TrustManagerFactoryWrapper(HostAuthorities.of(System.getenv())));

  private Certificates() {}

  static ClientSSLOptions options(CheckKind.Tls tls) {
    return new ClientSSLOptions()
        // Vert.x treats connections with equal options alike, and ignores trustAll when it compares
        // options. Without this line a check that verifies certificates could trust a server
        // because another check skips the verification.
        .setTrustOptions(tls.skipVerify() ? null : HOST)
        .setTrustAll(tls.skipVerify())
        .setHostnameVerificationAlgorithm(tls.skipVerify() ? "" : "HTTPS");
  }

  /** The server name for SNI and for the verification of the certificate. */
  static String name(CheckKind.Tls tls, String host) {
    return tls.serverName().isEmpty() ? host : tls.serverName();
  }

  /**
   * Turns a passing result into a warning if a certificate of the server expires soon.
   *
   * @param session null on a connection without TLS; the result is then returned unchanged
   */
  static CheckResult checkExpiry(
      CheckKind.Tls tls, @Nullable SSLSession session, CheckResult result) {
    if (session == null) {
      return result;
    }
    // Otherwise the next run would resume the session and receive no certificate.
    session.invalidate();
    if (tls.warnBefore().isZero() || result.status() != CheckStatus.PASSING) {
      return result;
    }
    X509Certificate first = firstToExpire(session);
    if (first == null) {
      return result;
    }
    Instant end = end(first);
    Duration remaining = Duration.between(Instant.now(), end);
    if (remaining.compareTo(tls.warnBefore()) > 0) {
      return result;
    }
    String when =
        remaining.isNegative()
            ? "has expired at " + end
            : "expires in "
                + Durations.format(Duration.ofMinutes(remaining.toMinutes()))
                + ", at "
                + end;
    String what = "The certificate of " + first.getSubjectX500Principal().getName();
    return new CheckResult(CheckStatus.WARNING, what + " " + when + "\n" + result.output());
  }

  private static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  private static @Nullable X509Certificate firstToExpire(SSLSession session) {
    try {
      return Arrays.stream(session.getPeerCertificates())
          .map(X509Certificate.class::cast)
          .min(Comparator.comparing(Certificates::end))
          .orElse(null);
    } catch (SSLPeerUnverifiedException e) {
      // A server that sent no certificate has none that expires.
      return null;
    }
  }
}
