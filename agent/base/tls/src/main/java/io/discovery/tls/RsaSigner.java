package io.discovery.tls;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.PSSParameterSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Signs handshakes with OpenSSL, which takes half the time of the JDK and needs no compiler. From
 * its first failure on, the JDK signs. Any thread that may block.
 */
final class RsaSigner {
  /** The only algorithm with which TLS 1.3 uses an RSA key (RFC 8446 §4.4.3). */
  static final String ALGORITHM = "RSASSA-PSS";

  private static final System.Logger LOG = System.getLogger("io.discovery.tls");

  private final List<String> libraries;
  private @Nullable Libcrypto library;
  private boolean failed;

  /** The key with which the JDK has verified a signature of the library. */
  private @Nullable PublicKey verified;

  /**
   * @param libraries the names under which the first signature looks for OpenSSL
   */
  RsaSigner(List<String> libraries) {
    this.libraries = libraries;
  }

  synchronized byte[] sign(KeyPair keys, PSSParameterSpec parameters, byte[] message)
      throws GeneralSecurityException {
    if (!failed) {
      try {
        return signWithLibrary(keys, parameters, message);
      } catch (GeneralSecurityException | RuntimeException e) {
        failed = true;
        if (library != null) {
          library.forgetKey();
        }
        LOG.log(
            System.Logger.Level.INFO,
            "Java signs the TLS handshakes, which is slower than OpenSSL: " + e.getMessage());
      }
    }
    Signature signature = ofJdk(parameters);
    signature.initSign(keys.getPrivate());
    signature.update(message);
    return signature.sign();
  }

  /** Returns whether OpenSSL has made the last signature. */
  synchronized boolean usesLibrary() {
    return library != null && !failed;
  }

  private byte[] signWithLibrary(KeyPair keys, PSSParameterSpec parameters, byte[] message)
      throws GeneralSecurityException {
    if (library == null) {
      library = Libcrypto.load(libraries);
    }
    byte[] signed = library.sign(keys.getPrivate(), parameters, message);
    if (!keys.getPublic().equals(verified)) {
      // A build of OpenSSL that behaves differently must not make all peers refuse this agent.
      Signature signature = ofJdk(parameters);
      signature.initVerify(keys.getPublic());
      signature.update(message);
      if (!signature.verify(signed)) {
        throw new SignatureException("OpenSSL has made an invalid signature");
      }
      verified = keys.getPublic();
    }
    return signed;
  }

  private static Signature ofJdk(PSSParameterSpec parameters) throws GeneralSecurityException {
    Signature signature = Signature.getInstance(ALGORITHM);
    signature.setParameter(parameters);
    return signature;
  }
}
