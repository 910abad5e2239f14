package io.discovery.gossip;

import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.KeyAnswer;
import io.discovery.gossip.keys.KeyRequest;
import io.discovery.gossip.keys.Keyring;
import java.util.List;
import java.util.function.Consumer;

/** The keys of this member; executes the key requests of other members. */
final class KeyManager {
  private final Consumer<Keyring> changed;
  private Keyring keyring;

  /**
   * @param changed receives the keys after each change
   */
  KeyManager(Keyring keyring, Consumer<Keyring> changed) {
    this.keyring = keyring;
    this.changed = changed;
  }

  void rekey(Keyring keyring) {
    this.keyring = keyring;
  }

  KeyAnswer answer(KeyRequest request) {
    if (!keyring.encrypts()) {
      return refused(
          "gossip encryption is disabled on this member: set `encrypt` in its configuration");
    }
    return switch (request) {
      case KeyRequest.List _ -> list();
      case KeyRequest.Install install -> install(install.key());
      case KeyRequest.Use use ->
          keyring.keys().contains(use.key())
              ? change(keyring.withPrimary(use.key()))
              : refused("the key is not installed on this member: install it first");
      case KeyRequest.Remove remove ->
          keyring.keys().getFirst().equals(remove.key())
              ? refused("the primary key cannot be removed: make another key the primary key first")
              : change(keyring.without(remove.key()));
    };
  }

  private KeyAnswer install(Key key) {
    return keyring.keys().contains(key) || keyring.keys().size() < Keyring.MAX_KEYS
        ? change(keyring.with(key))
        : refused("this member already has " + Keyring.MAX_KEYS + " keys: remove one first");
  }

  private KeyAnswer list() {
    List<String> keys = keyring.keys().stream().map(Key::base64).toList();
    return new KeyAnswer(true, "", keys, keys.getFirst());
  }

  private KeyAnswer change(Keyring next) {
    if (!next.equals(keyring)) {
      keyring = next;
      changed.accept(next);
    }
    return new KeyAnswer(true, "", List.of(), "");
  }

  private static KeyAnswer refused(String why) {
    return new KeyAnswer(false, why, List.of(), "");
  }
}
