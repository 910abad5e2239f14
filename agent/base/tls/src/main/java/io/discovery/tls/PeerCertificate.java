package io.discovery.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * The identity in the verified certificate of a connection's other side.
 *
 * @param role Puppet's extension {@code pp_role}, or empty
 * @param authRole Puppet's extension {@code pp_auth_role}, or empty
 */
public record PeerCertificate(String certname, String role, String authRole) {
  private static final String PP_ROLE = "1.3.6.1.4.1.34380.1.1.13";
  private static final String PP_AUTH_ROLE = "1.3.6.1.4.1.34380.1.3.13";

  // Tags of DER, X.690.
  private static final byte UTF8_STRING = 12;
  private static final byte PRINTABLE_STRING = 19;
  private static final byte IA5_STRING = 22;

  /**
   * Returns null if the peer has sent no certificate. Called once something was read from the
   * connection.
   */
  public static @Nullable PeerCertificate of(Channel channel) {
    X509Certificate[] chain = chain(channel);
    return chain == null
        ? null
        : new PeerCertificate(
            CertificateNames.principal(chain[0]),
            extension(chain[0], PP_ROLE),
            extension(chain[0], PP_AUTH_ROLE));
  }

  /** Returns whether a certificate that the peer has sent is no longer valid. */
  static boolean hasExpired(Channel channel) {
    X509Certificate[] chain = chain(channel);
    Instant now = Instant.now();
    return chain != null
        && Arrays.stream(chain).anyMatch(each -> each.getNotAfter().toInstant().isBefore(now));
  }

  /** Returns the certificates that the peer has sent, its own first; null if there is none. */
  static X509Certificate @Nullable [] chain(Channel channel) {
    SslHandler handler = channel.pipeline().get(SslHandler.class);
    if (handler == null) {
      return null;
    }
    try {
      Certificate[] chain = handler.engine().getSession().getPeerCertificates();
      return Arrays.copyOf(chain, chain.length, X509Certificate[].class);
    } catch (SSLPeerUnverifiedException e) {
      return null;
    }
  }

  /** The value of an extension is an octet string that contains a string of characters. */
  private static String extension(X509Certificate certificate, String oid) {
    byte[] encoded = certificate.getExtensionValue(oid);
    byte[] value = encoded == null ? new byte[0] : content(encoded);
    boolean isText =
        value.length >= 2
            && (value[0] == UTF8_STRING || value[0] == PRINTABLE_STRING || value[0] == IA5_STRING);
    return isText ? new String(content(value), StandardCharsets.UTF_8) : "";
  }

  /**
   * Skips tag and length. If the highest bit of the length is set, the others count its further
   * bytes.
   */
  private static byte[] content(byte[] encoded) {
    int header = 2 + (encoded[1] < 0 ? encoded[1] & Byte.MAX_VALUE : 0);
    return Arrays.copyOfRange(encoded, Math.min(header, encoded.length), encoded.length);
  }
}
