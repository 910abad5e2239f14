package io.discovery.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Reads the names in a certificate. */
final class CertificateNames {
  /** Type of a DNS name among the subject's alternative names (RFC 5280 §4.2.1.6). */
  private static final int DNS_NAME = 2;

  private CertificateNames() {}

  /**
   * Returns the common name of the subject, which Puppet calls certname, or the whole subject if it
   * has none.
   */
  static String principal(X509Certificate certificate) {
    String subject = certificate.getSubjectX500Principal().getName();
    try {
      for (Rdn each : new LdapName(subject).getRdns().reversed()) {
        if (each.getType().equalsIgnoreCase("CN")) {
          return each.getValue().toString();
        }
      }
    } catch (InvalidNameException e) {
      // A subject that cannot be parsed is returned unchanged.
    }
    return subject;
  }

  /**
   * Returns whether the certificate is valid for a host: by a DNS name, whose first label may be a
   * wildcard (RFC 6125 §6.4), or by its principal if it has no DNS name.
   */
  static boolean covers(X509Certificate certificate, String host) {
    String name = host.toLowerCase(Locale.ROOT);
    int dot = name.indexOf('.');
    // A wildcard for a whole top-level domain is not accepted, because it would cover every host in
    // it.
    String wildcard = dot > 0 && name.indexOf('.', dot + 1) > 0 ? "*" + name.substring(dot) : name;
    Set<String> names = dnsNames(certificate);
    return names.isEmpty()
        ? principal(certificate).equalsIgnoreCase(name)
        : names.contains(name) || names.contains(wildcard);
  }

  /** Returns the principal and the DNS names, in lower case. */
  static Set<String> all(X509Certificate certificate) {
    Set<String> names = dnsNames(certificate);
    names.add(principal(certificate).toLowerCase(Locale.ROOT));
    return names;
  }

  private static Set<String> dnsNames(X509Certificate certificate) {
    Set<String> names = new TreeSet<>();
    try {
      Collection<List<?>> others = certificate.getSubjectAlternativeNames();
      for (List<?> each : others == null ? List.<List<?>>of() : others) {
        if (each.getFirst().equals(DNS_NAME)) {
          names.add(String.valueOf(each.get(1)).toLowerCase(Locale.ROOT));
        }
      }
    } catch (CertificateParsingException e) {
      // Names that cannot be parsed are ignored.
    }
    return names;
  }
}
