package io.discovery.simulator.disk;

/**
 * The process has ended in the middle of its work. This is an error, so that code under test does
 * not handle it like a failure.
 */
public final class Crash extends Error {
  private static final long serialVersionUID = 1L;

  Crash() {
    super("the process ends here", null, false, false);
  }
}
