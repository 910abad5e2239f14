package io.discovery.raft;

/** Assertions that stay enabled in production. A violation is a bug, never a user's error. */
final class Invariant {
  private Invariant() {}

  static void check(boolean holds, String what) {
    if (!holds) {
      throw new IllegalStateException("invariant broken: " + what);
    }
  }
}
