package io.discovery.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Security;
import java.security.SignatureException;
import java.security.SignatureSpi;
import java.security.interfaces.RSAKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.PSSParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * Lets the JDK's TLS sign with an {@link RsaSigner}, as it would with a hardware token: the JDK
 * takes the first provider that supports a key. This one is the last and supports only its own
 * handles, so it affects no other signature.
 */
final class SignerProvider extends Provider {
  private static final long serialVersionUID = 1;

  static {
    Security.addProvider(new SignerProvider());
  }

  private SignerProvider() {
    super("discovery", "1", "signatures of TLS handshakes");
    putService(
        new Service(this, "Signature", RsaSigner.ALGORITHM, Signing.class.getName(), null, null) {
          @Override
          public boolean supportsParameter(Object key) {
            return key instanceof Handle;
          }

          @Override
          public Object newInstance(@Nullable Object parameter) {
            return new Signing();
          }
        });
  }

  /** Returns a key whose signatures the signer makes with these RSA keys. */
  static PrivateKey handle(KeyPair keys, RsaSigner signer) {
    return new Handle(keys, signer);
  }

  private record Handle(KeyPair keys, RsaSigner signer) implements PrivateKey, RSAKey {
    @Override
    public String getAlgorithm() {
      return "RSA";
    }

    @Override
    public BigInteger getModulus() {
      return ((RSAKey) keys.getPublic()).getModulus();
    }

    @Override
    public @Nullable AlgorithmParameterSpec getParams() {
      return null;
    }

    @Override
    public @Nullable String getFormat() {
      return null;
    }

    @Override
    public byte @Nullable [] getEncoded() {
      return null;
    }
  }

  private static final class Signing extends SignatureSpi {
    private final ByteArrayOutputStream message = new ByteArrayOutputStream();
    private @Nullable Handle key;
    private @Nullable PSSParameterSpec parameters;

    @Override
    protected void engineInitSign(PrivateKey handle) {
      key = (Handle) handle;
      message.reset();
    }

    @Override
    protected void engineSetParameter(AlgorithmParameterSpec given)
        throws InvalidAlgorithmParameterException {
      if (!(given instanceof PSSParameterSpec pss)) {
        throw new InvalidAlgorithmParameterException("not parameters of " + RsaSigner.ALGORITHM);
      }
      parameters = pss;
    }

    @Override
    @Deprecated
    protected void engineSetParameter(String name, Object value) {
      throw new UnsupportedOperationException();
    }

    @Override
    @Deprecated
    protected Object engineGetParameter(String name) {
      throw new UnsupportedOperationException();
    }

    @Override
    protected void engineUpdate(byte one) {
      message.write(one);
    }

    @Override
    protected void engineUpdate(byte[] bytes, int offset, int length) {
      message.write(bytes, offset, length);
    }

    @Override
    protected byte[] engineSign() throws SignatureException {
      if (key == null || parameters == null) {
        throw new SignatureException("internal error: a signature lacks its key or parameters");
      }
      try {
        return key.signer().sign(key.keys(), parameters, message.toByteArray());
      } catch (GeneralSecurityException e) {
        throw new SignatureException(e);
      } finally {
        message.reset();
      }
    }

    @Override
    protected void engineInitVerify(PublicKey other) throws InvalidKeyException {
      throw new InvalidKeyException("this provider only signs");
    }

    @Override
    protected boolean engineVerify(byte[] signature) throws SignatureException {
      throw new SignatureException("this provider only signs");
    }
  }
}
