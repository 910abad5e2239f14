package io.discovery.tls;

import io.vertx.core.net.impl.pkcs1.PrivateKeyParser;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads private keys in PEM: PKCS #8 (RFC 5958), and the formats that Ruby's OpenSSL writes for
 * Puppet.
 */
final class PrivateKeys {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ((?:RSA |EC )?PRIVATE KEY)-----([^-]*)-----END \\1-----");

  private PrivateKeys() {}

  /**
   * Returns the first key in a text.
   *
   * @throws GeneralSecurityException if it contains no valid key
   */
  static PrivateKey read(String pem) throws GeneralSecurityException {
    Matcher block = BLOCK.matcher(pem);
    if (!block.find()) {
      throw new GeneralSecurityException("no complete PRIVATE KEY block");
    }
    byte[] der = Base64.getMimeDecoder().decode(block.group(2));
    // Not public API of Vert.x, which reads keys only together with their certificates. The JDK
    // reads neither of the formats of OpenSSL.
    return switch (block.group(1)) {
      case "RSA PRIVATE KEY" -> key("RSA", PrivateKeyParser.getRSAKeySpec(der));
      case "EC PRIVATE KEY" -> key("EC", PrivateKeyParser.getECKeySpec(der));
      default ->
          key(PrivateKeyParser.getPKCS8EncodedKeyAlgorithm(der), new PKCS8EncodedKeySpec(der));
    };
  }

  private static PrivateKey key(String algorithm, KeySpec spec) throws GeneralSecurityException {
    return KeyFactory.getInstance(algorithm).generatePrivate(spec);
  }
}
