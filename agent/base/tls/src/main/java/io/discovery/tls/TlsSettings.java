package io.discovery.tls;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * TLS settings of one port.
 *
 * @param required whether clients must use TLS
 * @param verifyIncoming whether clients must send a trusted certificate
 * @param outgoing whether this agent uses TLS when it connects to such ports of other agents
 * @param names expected names, in lower case, of which a server's certificate must have one; if
 *     empty, every trusted certificate is accepted
 * @param altNames whether these may be alternative names, as in Consul's certificates. Puppet's CA
 *     may give any alternative name to any machine
 * @param protocols TLS versions, with their names in the JDK
 * @param cipherSuites cipher suites of TLS 1.2, with their names in the JDK; if empty, the JDK's
 *     defaults
 * @param negotiate whether this agent connects with mutual TLS, and asks a peer that begins without
 *     TLS to do the same
 * @param revocationsUrls HTTPS addresses of the authority's revocation lists, the preferred one
 *     first
 */
public record TlsSettings(
    TlsFiles files,
    boolean required,
    boolean verifyIncoming,
    boolean outgoing,
    Set<String> names,
    boolean altNames,
    List<String> protocols,
    List<String> cipherSuites,
    boolean negotiate,
    List<String> revocationsUrls) {
  /** TLS versions that are used by default. */
  public static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

  public TlsSettings {
    names = Set.copyOf(names);
    protocols = List.copyOf(protocols);
    cipherSuites = List.copyOf(cipherSuites);
    revocationsUrls = List.copyOf(revocationsUrls);
  }

  /** Creates settings like those of Consul. */
  public TlsSettings(
      TlsFiles files,
      boolean required,
      boolean verifyIncoming,
      boolean outgoing,
      Set<String> names,
      List<String> protocols,
      List<String> cipherSuites) {
    this(
        files,
        required,
        verifyIncoming,
        outgoing,
        names,
        true,
        protocols,
        cipherSuites,
        false,
        List.of());
  }

  /** The same settings with further expected names. If any name is accepted, that stays so. */
  TlsSettings withFurtherNames(Set<String> further) {
    Set<String> all = new HashSet<>(names);
    all.addAll(names.isEmpty() ? Set.of() : further);
    return new TlsSettings(
        files,
        required,
        verifyIncoming,
        outgoing,
        all,
        altNames,
        protocols,
        cipherSuites,
        negotiate,
        revocationsUrls);
  }

  /** Returns whether clients that use TLS are asked for their certificate. */
  public boolean requestsCertificates() {
    return verifyIncoming || outgoing || negotiate;
  }
}
