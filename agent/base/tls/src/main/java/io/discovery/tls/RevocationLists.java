package io.discovery.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import javax.security.auth.x500.X500Principal;

/** Downloaded revocation lists: the newest one of each trusted authority. Immutable. */
record RevocationLists(List<X509CRL> lists) {
  static final RevocationLists NONE = new RevocationLists(List.of());

  /** The extension with the sequence number of a list (RFC 5280 §5.2.3). */
  private static final String CRL_NUMBER = "2.5.29.20";

  /** The number is an INTEGER in an OCTET STRING, each with a header of two bytes. */
  private static final int NUMBER_AT = 4;

  private static final int PEM_COLUMNS = 64;

  private static final Comparator<X509CRL> OLDEST_FIRST =
      Comparator.comparing(RevocationLists::number).thenComparing(X509CRL::getThisUpdate);

  RevocationLists {
    lists = List.copyOf(lists);
  }

  /**
   * Returns these lists updated with downloaded ones. Lists that no authority has signed are
   * omitted.
   *
   * @throws IOException if the download has no list of these authorities, or an older one
   */
  RevocationLists updated(byte[] download, List<X509Certificate> authorities) throws IOException {
    List<X509CRL> received = parse(download).signedBy(authorities);
    if (received.isEmpty()) {
      throw new IOException(
          "the download contains no revocation list signed by an authority in ca_file");
    }
    Map<X500Principal, X509CRL> newest = new LinkedHashMap<>();
    signedBy(authorities).forEach(each -> newest.put(each.getIssuerX500Principal(), each));
    for (X509CRL each : received) {
      X509CRL before = newest.put(each.getIssuerX500Principal(), each);
      if (before != null && OLDEST_FIRST.compare(each, before) < 0) {
        throw new IOException(
            ("CRL number %d from \"%s\" is older than the list in effect, number %d; perhaps the"
                    + " download is a stale copy, or enable-infra-crl was turned on in Puppet's CA")
                .formatted(number(each), each.getIssuerX500Principal(), number(before)));
      }
    }
    return new RevocationLists(List.copyOf(newest.values()));
  }

  /** Returns whether one of the other lists is a later one of the same authority. */
  boolean isOlderThan(List<X509CRL> others) {
    return lists.stream()
        .anyMatch(own ->
            others.stream()
                .filter(each -> each.getIssuerX500Principal().equals(own.getIssuerX500Principal()))
                .anyMatch(each -> number(own).compareTo(number(each)) < 0));
  }

  private static RevocationLists parse(byte[] bytes) throws IOException {
    try {
      return new RevocationLists(
          CertificateFactory.getInstance("X.509")
              .generateCRLs(new ByteArrayInputStream(bytes))
              .stream()
              .map(X509CRL.class::cast)
              .toList());
    } catch (GeneralSecurityException e) {
      throw new IOException(
          "the file contains no valid revocation lists (" + e.getMessage() + ")", e);
    }
  }

  /** Returns the lists that one of these authorities has signed. */
  List<X509CRL> signedBy(List<X509Certificate> authorities) {
    return lists.stream()
        .filter(list -> authorities.stream().anyMatch(each -> isSigned(list, each)))
        .toList();
  }

  static boolean isSigned(X509CRL list, X509Certificate authority) {
    if (!authority.getSubjectX500Principal().equals(list.getIssuerX500Principal())) {
      return false;
    }
    try {
      list.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static BigInteger number(X509CRL list) {
    byte[] value = list.getExtensionValue(CRL_NUMBER);
    return value == null || value.length <= NUMBER_AT
        ? BigInteger.ZERO
        : new BigInteger(1, value, NUMBER_AT, value.length - NUMBER_AT);
  }

  byte[] pem() throws IOException {
    Base64.Encoder encoder = Base64.getMimeEncoder(PEM_COLUMNS, new byte[] {'\n'});
    StringBuilder text = new StringBuilder();
    try {
      for (X509CRL each : lists) {
        text.append("-----BEGIN X509 CRL-----\n")
            .append(encoder.encodeToString(each.getEncoded()))
            .append("\n-----END X509 CRL-----\n");
      }
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }

  /** Returns issuer and serial number of each certificate that one of the lists revokes. */
  static SortedSet<String> revoked(List<X509CRL> lists) {
    SortedSet<String> revoked = new TreeSet<>();
    for (X509CRL list : lists) {
      String issuer = list.getIssuerX500Principal().getName();
      if (list.getRevokedCertificates() != null) {
        list.getRevokedCertificates()
            .forEach(each -> revoked.add(issuer + " " + each.getSerialNumber()));
      }
    }
    return revoked;
  }

  /** Returns a digest of the result of {@link #revoked}. */
  static String digest(SortedSet<String> revoked) throws GeneralSecurityException {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    revoked.forEach(each -> digest.update((each + "\n").getBytes(StandardCharsets.UTF_8)));
    return HexFormat.of().formatHex(digest.digest());
  }
}
