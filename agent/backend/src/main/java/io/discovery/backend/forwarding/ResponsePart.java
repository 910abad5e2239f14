package io.discovery.backend.forwarding;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A part of content that may be long.
 *
 * @param continuation returns the next part; null for the last part
 */
public record ResponsePart(byte[] content, @Nullable Continuation continuation) {
  /**
   * Maximum size of a part, bytes. It is small enough that urgent messages can be sent between two
   * parts.
   */
  public static final int LONGEST = 512 << 10;

  private static final byte[] NOTHING = {};

  /** An empty last part. */
  public static final ResponsePart END = new ResponsePart(NOTHING, null);

  /** The rest of the content. Any thread. */
  public interface Continuation {
    /**
     * Returns the next part. Called once. Fails if the next part is missing; the parts received
     * before are incomplete then.
     */
    CompletionStage<ResponsePart> next();

    /** Releases the rest, which is no longer needed. */
    default void drop() {}
  }

  /** The content is longer than the caller allows. */
  public static final class TooLong extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TooLong(int most) {
      super("longer than " + most + " bytes");
    }
  }

  /** Releases the rest, which is no longer needed. */
  public void drop() {
    if (continuation != null) {
      continuation.drop();
    }
  }

  /** Splits content into as many parts as it needs. */
  public static ResponsePart of(byte[] whole) {
    return whole.length <= LONGEST ? new ResponsePart(whole, null) : from(whole, 0);
  }

  private static ResponsePart from(byte[] whole, int at) {
    int end = Math.min(whole.length, at + LONGEST);
    byte[] content = Arrays.copyOfRange(whole, at, end);
    return new ResponsePart(
        content,
        end == whole.length ? null : () -> CompletableFuture.completedStage(from(whole, end)));
  }

  /**
   * Reads all parts into one array.
   *
   * @param most maximum size, bytes; longer content fails with {@link TooLong}
   */
  public CompletionStage<byte[]> whole(int most) {
    return continuation == null
        ? CompletableFuture.completedStage(content)
        : continuation.next().thenCompose(next -> followedBy(next, most).whole(most));
  }

  private ResponsePart followedBy(ResponsePart next, int most) {
    if (content.length + next.content.length > most) {
      next.drop();
      throw new TooLong(most);
    }
    byte[] both = Arrays.copyOf(content, content.length + next.content.length);
    System.arraycopy(next.content, 0, both, content.length, next.content.length);
    return new ResponsePart(both, next.continuation);
  }
}
