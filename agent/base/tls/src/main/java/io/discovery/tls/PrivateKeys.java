package io.discovery.tls;

import io.discovery.os.vertx.VertxInternals;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPublicKey;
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

  private static final byte[] SAMPLE = {'d', 'i', 's', 'c', 'o', 'v', 'e', 'r', 'y'};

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
    return VertxInternals.privateKey(
        block.group(1), Base64.getMimeDecoder().decode(block.group(2)));
  }

  /** Returns whether the key can sign for a certificate with this public key. */
  static boolean matches(PrivateKey key, PublicKey certified) {
    return (key instanceof RSAPrivateCrtKey rsa && certified instanceof RSAPublicKey other)
        ? isPair(rsa, other)
        : signsFor(key, certified);
  }

  /** The conditions of RFC 8017 §3.2. A signature would add a tenth to a client agent's start. */
  private static boolean isPair(RSAPrivateCrtKey key, RSAPublicKey certified) {
    BigInteger p = key.getPrimeP();
    BigInteger q = key.getPrimeQ();
    BigInteger e = key.getPublicExponent();
    return key.getModulus().equals(certified.getModulus())
        && e.equals(certified.getPublicExponent())
        && p.multiply(q).equals(key.getModulus())
        && isInverse(e, key.getPrimeExponentP(), p.subtract(BigInteger.ONE))
        && isInverse(e, key.getPrimeExponentQ(), q.subtract(BigInteger.ONE))
        && isInverse(q, key.getCrtCoefficient(), p);
  }

  private static boolean isInverse(BigInteger a, BigInteger b, BigInteger modulus) {
    return modulus.signum() > 0 && a.multiply(b).mod(modulus).equals(BigInteger.ONE);
  }

  private static boolean signsFor(PrivateKey key, PublicKey certified) {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> key.getAlgorithm();
        };
    try {
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(key);
      signature.update(SAMPLE);
      byte[] signed = signature.sign();
      signature.initVerify(certified);
      signature.update(SAMPLE);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
