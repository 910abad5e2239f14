package io.discovery.tls;

import java.net.Socket;
import java.security.KeyPair;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Chooses as the JDK's key manager does, but gives TLS 1.3 an RSA key as a handle of {@link
 * SignerProvider}. TLS 1.2 needs the key itself for its other algorithms. Any thread.
 */
final class SignerKeyManager extends X509ExtendedKeyManager {
  /** The beginning of the alias of a handle. */
  private static final String HANDLE = "handle:";

  private final X509ExtendedKeyManager keys;
  private final RsaSigner signer;

  private SignerKeyManager(X509ExtendedKeyManager keys, RsaSigner signer) {
    this.keys = keys;
    this.signer = signer;
  }

  /** Wraps the JDK's key manager, of which there is at most one. */
  static KeyManager[] wrap(KeyManager[] keys, RsaSigner signer) {
    return keys.length == 0
        ? keys
        : new KeyManager[] {new SignerKeyManager((X509ExtendedKeyManager) keys[0], signer)};
  }

  private @Nullable String aliasFor(SSLEngine engine, @Nullable String alias) {
    SSLSession session = engine.getHandshakeSession();
    return alias != null
            && session != null
            && session.getProtocol().equals("TLSv1.3")
            && keys.getPrivateKey(alias).getAlgorithm().equals("RSA")
        ? HANDLE + alias
        : alias;
  }

  private static String original(String alias) {
    return alias.startsWith(HANDLE) ? alias.substring(HANDLE.length()) : alias;
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    PrivateKey key = keys.getPrivateKey(original(alias));
    return alias.startsWith(HANDLE)
        ? SignerProvider.handle(
            new KeyPair(getCertificateChain(alias)[0].getPublicKey(), key), signer)
        : key;
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return keys.getCertificateChain(original(alias));
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String type, Principal[] issuers, SSLEngine engine) {
    return aliasFor(engine, keys.chooseEngineServerAlias(type, issuers, engine));
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] types, Principal[] issuers, SSLEngine engine) {
    return aliasFor(engine, keys.chooseEngineClientAlias(types, issuers, engine));
  }

  @Override
  public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    return keys.chooseServerAlias(type, issuers, socket);
  }

  @Override
  public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    return keys.chooseClientAlias(types, issuers, socket);
  }

  @Override
  public String @Nullable [] getServerAliases(String type, Principal[] issuers) {
    return keys.getServerAliases(type, issuers);
  }

  @Override
  public String @Nullable [] getClientAliases(String type, Principal[] issuers) {
    return keys.getClientAliases(type, issuers);
  }
}
