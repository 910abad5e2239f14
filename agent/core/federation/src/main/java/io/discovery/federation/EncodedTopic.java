package io.discovery.federation;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The encoded content of a topic, and the differences that lead to it from recent contents.
 * Immutable.
 *
 * <p>A content is identified by its checksum, because two servers encode one version at different
 * indexes. A difference is a series of {@link RecordDiff}s, each followed by the checksum of its
 * result.
 */
public final class EncodedTopic {
  /** No content. Its checksum is 0, which is also what the released versions send. */
  public static final EncodedTopic NONE = of(new byte[0]);

  /** Stands for a content that no answer can hold, so that its bytes need not be kept. */
  public static final EncodedTopic TOO_LARGE = of(new byte[0]);

  /** A subscriber that has missed more changes gets the whole content. */
  private static final int MAX_STEPS = 64;

  private record Step(long from, byte[] difference) {}

  private final byte[] bytes;
  private final long checksum;

  /** The oldest is first. Together they have at most half the size of the content. */
  private final List<Step> steps;

  private EncodedTopic(byte[] bytes, long checksum, List<Step> steps) {
    this.bytes = bytes;
    this.checksum = checksum;
    this.steps = steps;
  }

  /** Returns a content without differences. */
  public static EncodedTopic of(byte[] bytes) {
    return new EncodedTopic(bytes, checksumOf(bytes), List.of());
  }

  /** Processors compute both CRCs in hardware, and their polynomials differ. */
  private static long checksumOf(byte[] bytes) {
    CRC32 high = new CRC32();
    CRC32C low = new CRC32C();
    high.update(bytes);
    low.update(bytes);
    return high.getValue() << Integer.SIZE | low.getValue();
  }

  /** Returns the whole content, which must not be changed. */
  public byte[] bytes() {
    return bytes;
  }

  boolean exceeds(int maxBytes) {
    return equals(TOO_LARGE) || bytes.length > maxBytes;
  }

  long checksum() {
    return checksum;
  }

  /** Omits the first record, which has the indexes of the whole catalog. Never 0. */
  long digest() {
    int from = bytes.length == 0 ? 0 : Integer.BYTES + ByteBuffer.wrap(bytes).getInt();
    CRC32C sum = new CRC32C();
    sum.update(bytes, from, bytes.length - from);
    return sum.getValue() + 1;
  }

  EncodedTopic withoutDifferences() {
    return new EncodedTopic(bytes, checksum, List.of());
  }

  /** Returns the content that follows this one. */
  public EncodedTopic next(byte[] content) {
    if (bytes.length == 0) {
      return of(content);
    }
    long sum = checksumOf(content);
    byte[] diff = RecordDiff.between(bytes, content);
    return followedBy(
        content, sum, ByteBuffer.allocate(diff.length + Long.BYTES).put(diff).putLong(sum).array());
  }

  private EncodedTopic followedBy(byte[] content, long sum, byte[] difference) {
    Deque<Step> kept = new ArrayDeque<>(steps);
    kept.add(new Step(checksum, difference));
    long size = kept.stream().mapToLong(each -> each.difference().length).sum();
    while (kept.size() > MAX_STEPS || size > content.length / 2) {
      size -= kept.removeFirst().difference().length;
    }
    return new EncodedTopic(content, sum, List.copyOf(kept));
  }

  /** Returns the difference from the content with that checksum, or null if it is unknown. */
  byte @Nullable [] since(long base) {
    int first = steps.size() - 1;
    while (first >= 0 && steps.get(first).from() != base) {
      first--;
    }
    if (first < 0 || base == NONE.checksum) {
      return null;
    }
    if (first == steps.size() - 1) {
      // The same array lets all current subscribers share one response.
      return steps.getLast().difference();
    }
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    steps.subList(first, steps.size()).forEach(each -> all.writeBytes(each.difference()));
    return all.toByteArray();
  }

  /**
   * Applies a result of {@link #since}. Returns null unless that gives exactly the publisher's
   * content.
   */
  @Nullable EncodedTopic patched(byte[] difference, int maxBytes) {
    ByteBuffer in = ByteBuffer.wrap(difference);
    byte[] content = bytes;
    long expected;
    try {
      do {
        content = RecordDiff.apply(content, in, maxBytes);
        expected = in.getLong();
      } while (in.hasRemaining());
    } catch (IllegalArgumentException | BufferUnderflowException _) {
      return null;
    }
    return checksumOf(content) == expected ? followedBy(content, expected, difference) : null;
  }
}
