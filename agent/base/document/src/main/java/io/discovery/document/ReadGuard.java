package io.discovery.document;

import java.util.Arrays;

/**
 * Turns an unexpected exception of a reader into a refusal of the one input that has caused it.
 * Thread-safe.
 */
public final class ReadGuard {
  /** The beginning of the reason of such a refusal. */
  public static final String REASON = "cannot be read because of an internal error";

  private ReadGuard() {}

  /** Reads one input. */
  @FunctionalInterface
  public interface Reader<T> {
    T read() throws DocumentException;
  }

  /**
   * Runs the reader.
   *
   * @param source name of the input for messages
   * @throws DocumentException if the reader refuses the input, fails or overflows the stack
   */
  public static <T> T read(String source, Reader<T> reader) throws DocumentException {
    try {
      return reader.read();
    } catch (RuntimeException | StackOverflowError e) {
      throw new DocumentException(
          new Problem(
              source,
              Position.START,
              "",
              "",
              reason(e),
              "undo your last change to this document, and report this bug"));
    }
  }

  /** Names the exception and its place. Its message is left out, because it may quote a secret. */
  public static String reason(Throwable failure) {
    String place =
        Arrays.stream(failure.getStackTrace())
            .filter(frame -> frame.getClassName().startsWith("io.discovery."))
            .findFirst()
            .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
            .orElse("");
    return REASON + ", " + failure.getClass().getSimpleName() + place;
  }
}
