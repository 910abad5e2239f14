package io.discovery.tls;

import io.discovery.os.CFunction;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.SignatureException;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * RSASSA-PSS signatures by the host's OpenSSL; see EVP_PKEY_sign(3). The library gets only the own
 * key and a digest, never bytes of a peer. It holds one key at a time. Used by one thread at a
 * time.
 */
final class Libcrypto {
  /** The versions that have the functions below, the preferred one first. */
  static final List<String> NAMES = List.of("libcrypto.so.3", "libcrypto.so.1.1");

  /** From openssl/crypto.h. The host's configuration could load further code into this process. */
  private static final long INIT_NO_LOAD_CONFIG = 0x80;

  /** The exit of the process would otherwise free memory that a signature still uses. */
  private static final long INIT_NO_ATEXIT = 0x80000;

  /** OpenSSL and the JDK accept keys of up to 16,384 bits. */
  private static final int MAX_SIGNATURE_BYTES = 2048;

  private final CFunction readKey;
  private final CFunction freeKey;
  private final CFunction newContext;
  private final CFunction freeContext;
  private final CFunction signInit;
  private final CFunction setOption;
  private final CFunction sign;
  private @Nullable PrivateKey loaded;
  private long loadedAddress;

  private Libcrypto(SymbolLookup library) throws SignatureException {
    readKey = new CFunction(library, "d2i_AutoPrivateKey");
    freeKey = new CFunction(library, "EVP_PKEY_free");
    newContext = new CFunction(library, "EVP_PKEY_CTX_new");
    freeContext = new CFunction(library, "EVP_PKEY_CTX_free");
    signInit = new CFunction(library, "EVP_PKEY_sign_init");
    setOption = new CFunction(library, "EVP_PKEY_CTX_ctrl_str");
    sign = new CFunction(library, "EVP_PKEY_sign");
    CFunction init = new CFunction(library, "OPENSSL_init_crypto");
    check(init.call(INIT_NO_LOAD_CONFIG | INIT_NO_ATEXIT, 0) > 0, "start");
  }

  /**
   * Loads the first of these libraries that the host has. Blocks.
   *
   * @throws java.util.NoSuchElementException if it lacks a function
   */
  @SuppressWarnings("restricted") // the launcher enables native access
  static Libcrypto load(List<String> names) throws SignatureException {
    for (String name : names) {
      try {
        return new Libcrypto(SymbolLookup.libraryLookup(name, Arena.global()));
      } catch (IllegalArgumentException _) {
        // The host may have the next one.
      }
    }
    throw new SignatureException(
        "cannot load %s; install OpenSSL's library, and restart the agent"
            .formatted(String.join(" or ", names)));
  }

  byte[] sign(PrivateKey key, PSSParameterSpec parameters, byte[] message)
      throws GeneralSecurityException {
    byte[] digest = MessageDigest.getInstance(parameters.getDigestAlgorithm()).digest(message);
    MGF1ParameterSpec mask = (MGF1ParameterSpec) parameters.getMGFParameters();
    long context = newContext.callLong(address(key), 0);
    check(context != 0, "use the key");
    try (Arena arena = Arena.ofConfined()) {
      check(signInit.call(context) > 0, "begin a signature");
      set(arena, context, "rsa_padding_mode", "pss");
      // OpenSSL 1.1 knows SHA256, but not SHA-256.
      set(arena, context, "digest", parameters.getDigestAlgorithm().replace("-", ""));
      set(arena, context, "rsa_mgf1_md", mask.getDigestAlgorithm().replace("-", ""));
      set(arena, context, "rsa_pss_saltlen", Integer.toString(parameters.getSaltLength()));
      MemorySegment output = arena.allocate(MAX_SIGNATURE_BYTES);
      MemorySegment length = word(arena, MAX_SIGNATURE_BYTES);
      long input = copy(arena, digest).address();
      check(
          sign.call(context, output.address(), length.address(), input, digest.length) > 0, "sign");
      byte[] signature = new byte[Math.toIntExact(CFunction.fields(length).getLong())];
      CFunction.fields(output).get(signature);
      return signature;
    } finally {
      var _ = freeContext.call(context);
    }
  }

  private long address(PrivateKey key) throws SignatureException {
    if (!key.equals(loaded)) {
      forgetKey();
      byte[] encoded = key.getEncoded();
      try (Arena arena = Arena.ofConfined()) {
        MemorySegment der = copy(arena, encoded);
        loadedAddress = readKey.callLong(0, word(arena, der.address()).address(), encoded.length);
        Arrays.fill(encoded, (byte) 0);
        der.fill((byte) 0);
      }
      check(loadedAddress != 0, "read the key");
      loaded = key;
    }
    return loadedAddress;
  }

  /** Frees the library's copy of the key, if it has one. */
  void forgetKey() {
    var _ = freeKey.call(loadedAddress);
    loadedAddress = 0;
    loaded = null;
  }

  private void set(Arena arena, long context, String name, String value) throws SignatureException {
    int result =
        setOption.call(
            context, arena.allocateFrom(name).address(), arena.allocateFrom(value).address());
    check(result > 0, "set " + name);
  }

  private static MemorySegment copy(Arena arena, byte[] bytes) {
    MemorySegment copy = arena.allocate(bytes.length);
    CFunction.fields(copy).put(bytes);
    return copy;
  }

  private static MemorySegment word(Arena arena, long value) {
    MemorySegment word = arena.allocate(Long.BYTES, Long.BYTES);
    CFunction.fields(word).putLong(value);
    return word;
  }

  private static void check(boolean succeeded, String action) throws SignatureException {
    if (!succeeded) {
      throw new SignatureException("OpenSSL cannot " + action);
    }
  }
}
