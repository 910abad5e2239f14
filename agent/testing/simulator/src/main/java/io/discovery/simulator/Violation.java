package io.discovery.simulator;

import java.util.function.Supplier;

/**
 * An invariant was violated. The message says which one, at which seed, and how to repeat the run.
 */
public final class Violation extends AssertionError {
  private static final long serialVersionUID = 1L;

  /** With a description of what was violated. */
  public Violation(String what) {
    super(what);
  }

  /** With the exception that showed the violation. */
  public Violation(String what, Throwable cause) {
    super(what, cause);
  }

  /** Throws a violation unless the condition holds. */
  public static void unless(boolean holds, Supplier<String> what) {
    if (!holds) {
      throw new Violation(what.get());
    }
  }
}
