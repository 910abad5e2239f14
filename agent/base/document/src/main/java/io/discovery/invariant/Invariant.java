package io.discovery.invariant;

import org.jspecify.annotations.Nullable;

/** Assertions that stay enabled in production. A violation is a bug, never a user's error. */
public final class Invariant {
  private Invariant() {}

  /** Throws unless the condition holds. */
  public static void check(boolean holds, String what) {
    if (!holds) {
      throw new IllegalStateException("invariant broken: " + what);
    }
  }

  /** Returns the value; throws if it is null. */
  public static <T> T present(@Nullable T value, String what) {
    if (value == null) {
      throw new IllegalStateException("invariant broken: missing " + what);
    }
    return value;
  }
}
