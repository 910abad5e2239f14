package io.discovery.dns;

import io.discovery.dns.wire.WireName;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A secret that is shared with a secondary server, for TSIG (RFC 8945). Immutable. */
public final class TsigKey {
  /** The names of the algorithms, as in RFC 8945 §6 and in BIND's configuration. */
  public static final List<String> ALGORITHMS =
      List.of("hmac-sha256", "hmac-sha384", "hmac-sha512");

  private final WireName name;
  private final WireName algorithm;
  private final SecretKeySpec secret;

  /**
   * Creates a key.
   *
   * @param name must be {@linkplain #isName valid}
   * @param algorithm one of {@link #ALGORITHMS}
   * @param secret not empty
   */
  public TsigKey(String name, String algorithm, byte[] secret) {
    this.name = Objects.requireNonNull(WireName.of(name), name).folded();
    this.algorithm = Objects.requireNonNull(WireName.of(algorithm), algorithm);
    this.secret = new SecretKeySpec(secret, algorithm.replace("-", "").toUpperCase(Locale.ROOT));
  }

  /** Whether a key may have this name, which is sent as a domain name. */
  public static boolean isName(String name) {
    return WireName.of(name) != null;
  }

  WireName name() {
    return name;
  }

  WireName algorithm() {
    return algorithm;
  }

  Mac newMac() {
    try {
      Mac mac = Mac.getInstance(secret.getAlgorithm());
      mac.init(secret);
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the runtime lacks " + algorithm, e);
    }
  }

  /** The name, without the secret. */
  @Override
  public String toString() {
    return name.toString();
  }
}
