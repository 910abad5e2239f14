package io.discovery.os;

import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Describes the failure of a future for a log line or a response. */
public final class Failures {
  private Failures() {}

  /** Returns the failure without the wrapper that a dependent stage adds. */
  public static @Nullable Throwable cause(@Nullable Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  /** Returns the message of the failure; the name of its class only if it has no message. */
  public static String reason(@Nullable Throwable failure) {
    Throwable cause = cause(failure);
    String message = cause == null ? null : cause.getMessage();
    return message == null ? String.valueOf(cause) : message;
  }

  /** Returns the innermost cause, or the failure itself. */
  public static Throwable rootCause(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause == null ? failure : rootCause(cause);
  }
}
