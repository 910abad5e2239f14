package io.discovery.rpc;

import io.discovery.os.Failures;
import org.jspecify.annotations.Nullable;

/** A call without a reply. */
public final class CallFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean sent;

  public CallFailure(boolean sent, String message) {
    super(message);
    this.sent = sent;
  }

  /**
   * Returns whether a part of the call may have reached the other side, so that its outcome is
   * unknown.
   */
  public boolean sent() {
    return sent;
  }

  /** Returns whether a call has failed before it was sent, so that it may be repeated. */
  public static boolean isUnsent(@Nullable Throwable failure) {
    return Failures.cause(failure) instanceof CallFailure call && !call.sent;
  }
}
