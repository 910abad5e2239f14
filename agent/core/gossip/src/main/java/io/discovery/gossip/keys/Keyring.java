package io.discovery.gossip.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * AES keys, the primary one first. The primary key encrypts, all keys decrypt. Without keys
 * messages are not encrypted.
 */
public record Keyring(List<Key> keys) {
  /** No encryption. */
  public static final Keyring NONE = new Keyring(List.of());

  /** Valid lengths of AES keys, bytes. */
  public static final Set<Integer> LENGTHS = Set.of(16, 24, 32);

  /**
   * Limit of keys: more than a rotation needs. A packet that no key decrypts costs one attempt per
   * key.
   */
  public static final int MAX_KEYS = 16;

  public Keyring {
    keys = List.copyOf(keys);
    if (keys.size() > MAX_KEYS) {
      throw new IllegalArgumentException("a key ring holds at most " + MAX_KEYS + " keys");
    }
  }

  /** Whether messages are encrypted. */
  public boolean encrypts() {
    return !keys.isEmpty();
  }

  /** Returns a key ring with this key added at the end, or the same if it has it. */
  public Keyring with(Key key) {
    if (keys.contains(key)) {
      return this;
    }
    List<Key> more = new ArrayList<>(keys);
    more.add(key);
    return new Keyring(more);
  }

  /** Returns a key ring with this key as the primary one. It must have the key. */
  public Keyring withPrimary(Key key) {
    List<Key> order = new ArrayList<>(keys);
    if (!order.remove(key)) {
      throw new IllegalArgumentException("the key is not in the key ring");
    }
    order.addFirst(key);
    return new Keyring(order);
  }

  /** Returns a key ring without this key, which must not be the primary one. */
  public Keyring without(Key key) {
    if (encrypts() && keys.getFirst().equals(key)) {
      throw new IllegalArgumentException("the primary key cannot be removed");
    }
    return new Keyring(keys.stream().filter(each -> !each.equals(key)).toList());
  }
}
