package io.discovery.gossip.wire;

import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.Keyring;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * AES in Galois/Counter Mode: a version, a nonce, the ciphertext and its tag. In version 0, which
 * only members of protocol 1 write, the plaintext is padded, though this mode needs no padding.
 */
final class Encryption {
  /** Length of a nonce, bytes. Each nonce must be used only once. */
  static final int NONCE = 12;

  private static final int TAG = 16;
  private static final int PADDED = 0;
  private static final int PLAIN = 1;
  private static final int BLOCK = 16;

  private static final String ALGORITHM = "AES/GCM/NoPadding";

  /** Searching for it takes longer than encrypting a packet. */
  private static volatile @Nullable Provider provider;

  private Encryption() {}

  /**
   * Encrypts with the primary key.
   *
   * @param around additional data that is authenticated but not encrypted
   */
  static byte[] encrypt(byte[] plain, byte[] around, Keyring keyring, byte[] nonce) {
    if (nonce.length != NONCE) {
      throw new IllegalArgumentException("a nonce has " + NONCE + " bytes, not " + nonce.length);
    }
    byte[] encrypted = new byte[1 + NONCE + plain.length + TAG];
    encrypted[0] = PLAIN;
    System.arraycopy(nonce, 0, encrypted, 1, NONCE);
    try {
      cipher(Cipher.ENCRYPT_MODE, keyring.keys().getFirst(), nonce, 0, around)
          .doFinal(plain, 0, plain.length, encrypted, 1 + NONCE);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime cannot encrypt with AES-GCM", e);
    }
    return encrypted;
  }

  /** Decrypts with the first key that fits. */
  static byte[] decrypt(byte[] bytes, int at, int end, byte[] around, Keyring keyring)
      throws MalformedMessage {
    int text = at + 1 + NONCE;
    if (text + TAG > end) {
      throw new MalformedMessage("the message is shorter than any valid encrypted message");
    }
    int version = bytes[at];
    if (version != PADDED && version != PLAIN) {
      throw new MalformedMessage("the message has an unknown encryption format");
    }
    for (Key key : keyring.keys()) {
      try {
        byte[] plain =
            cipher(Cipher.DECRYPT_MODE, key, bytes, at + 1, around)
                .doFinal(bytes, text, end - text);
        return version == PADDED ? withoutPadding(plain) : plain;
      } catch (AEADBadTagException e) {
        // Tries the next key.
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("this Java runtime cannot decrypt AES-GCM", e);
      }
    }
    throw new MalformedMessage("none of this member's keys decrypts the message");
  }

  /**
   * Whether the first byte is a version of the encryption; some message types have the same value.
   */
  static boolean looksEncrypted(byte[] bytes) {
    return bytes.length > 1 + NONCE + TAG && (bytes[0] == PADDED || bytes[0] == PLAIN);
  }

  private static Cipher cipher(int mode, Key key, byte[] nonce, int at, byte[] around)
      throws GeneralSecurityException {
    Provider known = provider;
    Cipher cipher =
        known == null ? Cipher.getInstance(ALGORITHM) : Cipher.getInstance(ALGORITHM, known);
    cipher.init(
        mode,
        new SecretKeySpec(key.bytes(), "AES"),
        new GCMParameterSpec(8 * TAG, nonce, at, NONCE));
    cipher.updateAAD(around);
    provider = cipher.getProvider();
    return cipher;
  }

  /** Removes the padding. Its last byte is its length: PKCS #7, RFC 5652, section 6.3. */
  private static byte[] withoutPadding(byte[] padded) throws MalformedMessage {
    int padding = padded.length == 0 ? 0 : padded[padded.length - 1];
    if (padding < 1 || padding > BLOCK || padding > padded.length) {
      throw new MalformedMessage("the decrypted message has no valid padding");
    }
    return Arrays.copyOf(padded, padded.length - padding);
  }
}
