package io.discovery.gossip.simulation;

/** A pool violated an invariant. */
final class Violation extends AssertionError {
  private static final long serialVersionUID = 1;

  Violation(String what) {
    super(what);
  }
}
