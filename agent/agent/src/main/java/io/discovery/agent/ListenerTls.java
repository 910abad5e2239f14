package io.discovery.agent;

import io.discovery.config.AgentConfig;
import io.discovery.config.keys.TlsKeys;
import io.discovery.runtime.Scheduler;
import io.discovery.tls.CertificateWatch;
import io.discovery.tls.Expiry;
import io.discovery.tls.ProtectedKey;
import io.discovery.tls.RevocationPoller;
import io.discovery.tls.Tls;
import io.discovery.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * TLS of the agent's ports. Without any TLS configuration, the JDK's TLS classes are not loaded.
 *
 * @param servers for traffic between servers; null for plain TCP
 * @param https null if HTTPS is off
 */
record ListenerTls(@Nullable Tls servers, @Nullable Tls https, @Nullable CertificateWatch watch)
    implements AutoCloseable {
  /**
   * Reads the certificates and watches them for changes.
   *
   * @throws IOException if certificates are invalid
   */
  static ListenerTls open(AgentConfig config) throws IOException {
    // Also without TLS: the key is open in this process, whether it is used or not.
    ProtectedKey.guardProcess();
    TlsSettings httpsSettings = config.get(TlsKeys.HTTPS).orElse(null);
    TlsSettings serverSettings = config.get(TlsKeys.SERVERS).orElse(null);
    if (serverSettings == null && httpsSettings == null) {
      return new ListenerTls(null, null, null);
    }
    // The files are read into Netty's buffers, before any event loop exists.
    EventLoops.useJdkLogging();
    Tls servers = serverSettings == null ? null : Tls.readForAgents("server", serverSettings);
    Tls https = httpsSettings == null ? null : Tls.read("https", httpsSettings);
    List<Tls> all = Stream.of(servers, https).filter(Objects::nonNull).toList();
    return new ListenerTls(servers, https, CertificateWatch.start(all));
  }

  /**
   * Puts the stored lists of {@code crl_url} in effect. Returns null if it is not set, or if no
   * port of this agent accepts certificates.
   */
  @Nullable RevocationPoller revocations(boolean server, Path data) {
    if (!server && https == null) {
      return null;
    }
    List<Tls> ports =
        Stream.of(servers, https)
            .filter(Objects::nonNull)
            .filter(each -> !each.settings().revocationsUrls().isEmpty())
            .toList();
    return ports.isEmpty() ? null : new RevocationPoller(Scheduler.SYSTEM, ports, data);
  }

  /** Returns what expires on any port. */
  List<Expiry> expiries() {
    return Stream.of(servers, https)
        .filter(Objects::nonNull)
        .flatMap(each -> each.expiries().stream())
        .distinct()
        .toList();
  }

  @Override
  public void close() throws IOException {
    if (watch != null) {
      watch.close();
    }
  }
}
