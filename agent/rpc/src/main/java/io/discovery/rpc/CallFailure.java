package io.discovery.rpc;

import io.discovery.os.Failures;
import org.jspecify.annotations.Nullable;

/** A call without a reply. */
public final class CallFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Whether a part of the call may have reached the other side, so that its outcome is unknown. */
  private final boolean sent;

  private final boolean ownDatacenter;

  public CallFailure(boolean sent, String message) {
    this(sent, /* ownDatacenter= */ false, message);
  }

  private CallFailure(boolean sent, boolean ownDatacenter, String message) {
    super(message);
    this.sent = sent;
    this.ownDatacenter = ownDatacenter;
  }

  static CallFailure ownDatacenter() {
    return new CallFailure(
        /* sent= */ false, /* ownDatacenter= */ true, "it is a server of this datacenter");
  }

  /** Returns whether a connection between datacenters has failed because both are the same. */
  public static boolean isOwnDatacenter(@Nullable Throwable failure) {
    return Failures.cause(failure) instanceof CallFailure call && call.ownDatacenter;
  }

  /** Returns whether a call has failed before it was sent, so that it may be repeated. */
  public static boolean isUnsent(@Nullable Throwable failure) {
    return Failures.cause(failure) instanceof CallFailure call && !call.sent;
  }
}
