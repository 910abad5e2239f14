package io.discovery.gossip.keys;

import java.util.Base64;

/**
 * An AES key.
 *
 * @param base64 the key as operators write it; its decoded length is one of {@link Keyring#LENGTHS}
 */
public record Key(String base64) {
  public Key {
    int length;
    try {
      length = Base64.getDecoder().decode(base64).length;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("the key is not base64", e);
    }
    if (!Keyring.LENGTHS.contains(length)) {
      throw new IllegalArgumentException(
          "the key has "
              + length
              + " bytes; it must have 16, 24 or 32, like the keys of `discovery keygen`");
    }
  }

  /** Returns a copy of the key bytes. */
  public byte[] bytes() {
    return Base64.getDecoder().decode(base64);
  }

  /** Omits the key, so that it does not appear in logs. */
  @Override
  public String toString() {
    return "Key";
  }
}
