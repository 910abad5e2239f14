package io.discovery.dns.transfer;

import io.discovery.dns.wire.WireName;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import javax.crypto.spec.SecretKeySpec;
import org.xbill.DNS.Name;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TSIGRecord;

/** A secret that is shared with a secondary server, for TSIG (RFC 8945). Immutable. */
public final class TsigKey {
  /** The names of the algorithms, as in RFC 8945 §6 and in BIND's configuration. */
  public static final List<String> ALGORITHMS =
      List.of("hmac-sha256", "hmac-sha384", "hmac-sha512");

  private final Name name;
  private final Name algorithm;
  private final SecretKeySpec secret;

  /** The length of a signature that is not truncated, in bytes. */
  private final int macLength;

  /**
   * Creates a key.
   *
   * @param name must be {@linkplain #isName valid}
   * @param algorithm one of {@link #ALGORITHMS}
   * @param secret not empty
   */
  public TsigKey(String name, String algorithm, byte[] secret) {
    this.name = Dnsjava.name(Objects.requireNonNull(WireName.of(name), name)).canonicalize();
    this.algorithm = TSIG.algorithmToName(algorithm);
    this.secret = new SecretKeySpec(secret, algorithm.replace("-", ""));
    macLength = Integer.parseInt(algorithm.substring("hmac-sha".length())) / Byte.SIZE;
  }

  /** Whether a key may have this name, which is sent as a domain name. */
  public static boolean isName(String name) {
    return WireName.of(name) != null;
  }

  Name name() {
    return name;
  }

  /** Whether a signature has the name and the algorithm of this key. */
  boolean isNamedBy(TSIGRecord signature) {
    return name.equals(signature.getName()) && algorithm.equals(signature.getAlgorithm());
  }

  boolean isTruncated(TSIGRecord signature) {
    return signature.getSignature().length < macLength;
  }

  /** Signs and verifies at this time, in seconds since the epoch. */
  TSIG at(long nowSeconds) {
    return new TSIG(
        algorithm, name, secret, Clock.fixed(Instant.ofEpochSecond(nowSeconds), ZoneOffset.UTC));
  }

  /** The name, without the secret. */
  @Override
  public String toString() {
    return name.toString();
  }
}
