package io.discovery.gossip.keys;

/** A change of the keys of all members. */
public sealed interface KeyRequest {
  /** Adds a key, so that the member can decrypt messages that use it. */
  record Install(Key key) implements KeyRequest {}

  /**
   * Makes a key the primary one. A member that does not have it can no longer read messages, so it
   * must be installed on all members first.
   */
  record Use(Key key) implements KeyRequest {}

  /** Removes a key. The primary key cannot be removed. */
  record Remove(Key key) implements KeyRequest {}

  /** Returns the keys. */
  record List() implements KeyRequest {}
}
