package io.discovery.acceptance;

/**
 * A failure that may be temporary, such as a missing leader. {@link Eventually} polls again after
 * it.
 */
public final class RetryableAssertionError extends AssertionError {
  private static final long serialVersionUID = 1L;

  RetryableAssertionError(String what) {
    super(what);
  }
}
