package io.discovery.doctor;

import io.discovery.config.AgentConfig;
import io.discovery.config.keys.TlsKeys;
import io.discovery.os.Failures;
import io.discovery.os.FileFailure;
import io.discovery.tls.OwnCertificate;
import io.discovery.tls.OwnCertificate.Validity;
import io.discovery.tls.TlsFiles;
import io.discovery.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Whether the agent's certificates are usable, valid, and accepted by agents with the same files.
 */
final class CertificateProbe {
  /** Puppet renews a certificate 30 days before its end, so it has failed to by then. */
  private static final Duration SOON = Duration.ofDays(14);

  private static final String RENEW =
      "renew the certificate; the agent reads the new files without a restart";

  private CertificateProbe() {}

  static List<Finding> examine(Configuration configuration, Instant now) throws IOException {
    AgentConfig config = configuration.required();
    List<Finding> found = new ArrayList<>();
    Optional<TlsSettings> agents = config.get(TlsKeys.SERVERS);
    if (agents.isPresent()) {
      found.add(
          examine(
              resolved(agents.get(), configuration.directory()),
              agents.get().outgoing() || agents.get().negotiate(),
              config.server(),
              now));
    }
    // The clients of HTTPS may trust another authority than ca_file.
    Optional<TlsSettings> https = config.get(TlsKeys.HTTPS);
    if (https.isPresent()
        && !https.map(TlsSettings::files).equals(agents.map(TlsSettings::files))) {
      found.add(
          examine(
              resolved(https.get(), configuration.directory()),
              /* verified= */ false,
              /* server= */ false,
              now));
    }
    return found.isEmpty() ? List.of(Finding.unused("the agent has no certificate")) : found;
  }

  private static Finding examine(
      TlsSettings settings, boolean verified, boolean server, Instant now) throws IOException {
    String file = settings.files().certificate();
    try {
      OwnCertificate own = new OwnCertificate(settings);
      List<Validity> chain = own.validities();
      Optional<Finding> dates =
          chain.stream()
              .flatMap(each -> dates(each, file, now).stream())
              .max((one, other) -> one.status().compareTo(other.status()));
      if (verified && dates.filter(each -> each.status() == Finding.Status.PROBLEM).isEmpty()) {
        own.verify(server);
      }
      return dates.orElse(
          Finding.ok(
              "%s in %s is valid until %s"
                  .formatted(chain.getFirst().name(), file, chain.getFirst().until())));
    } catch (CertificateException e) {
      return Finding.problem(
          "other agents would refuse " + file + ": " + Failures.rootCause(e).getMessage(),
          "get a new certificate from the CA whose certificate is in ca_file");
    } catch (IOException e) {
      if (Failures.rootCause(e) instanceof AccessDeniedException denied) {
        throw denied;
      }
      return Finding.problem(
          FileFailure.why(e), "correct the file, or its path in the configuration");
    }
  }

  static Optional<Finding> dates(Validity validity, String file, Instant now) {
    String name = "the certificate of " + validity.name() + " in the chain of " + file;
    if (now.isBefore(validity.from())) {
      return Optional.of(
          Finding.problem(
              name + " is not valid before " + validity.from(),
              "correct the clock of this machine, or of the CA that issued the certificate"));
    }
    if (now.isAfter(validity.until())) {
      return Optional.of(Finding.problem(name + " expired on " + validity.until(), RENEW));
    }
    return now.plus(SOON).isAfter(validity.until())
        ? Optional.of(Finding.warning(name + " expires on " + validity.until(), RENEW))
        : Optional.empty();
  }

  /** Relative paths are those of the agent's working directory. */
  private static TlsSettings resolved(TlsSettings of, Path directory) {
    UnaryOperator<String> path = file -> file.isEmpty() ? "" : directory.resolve(file).toString();
    TlsFiles files = of.files();
    return new TlsSettings(
        new TlsFiles(
            path.apply(files.authorities()),
            path.apply(files.certificate()),
            path.apply(files.key()),
            path.apply(files.revocations())),
        of.required(),
        of.verifyIncoming(),
        of.outgoing(),
        of.names(),
        of.protocols(),
        of.cipherSuites());
  }
}
