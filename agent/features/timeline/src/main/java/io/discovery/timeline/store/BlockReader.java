package io.discovery.timeline.store;

import static io.discovery.timeline.store.BlockFormat.HEADER_BYTES;
import static io.discovery.timeline.store.BlockFormat.PREFIX_BYTES;

import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventDecoder;
import io.discovery.timeline.core.Selection;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.Predicate;

/** Passes the selected events of verified blocks to a reader. Belongs to one thread. */
final class BlockReader {
  private final byte[] bytes;
  private final EventDecoder decoder;
  private final boolean newestFirst;
  private final int serviceBits;
  private final int nodeBits;

  /** Offsets of the events whose mask fits. Lengths can only be followed forwards. */
  private int[] found = new int[64];

  private int count;

  /**
   * @param bytes may get other blocks after each pass
   * @param expired the time before which no event is passed
   */
  BlockReader(byte[] bytes, Selection selection, long expired, Predicate<Event> reader) {
    this.bytes = bytes;
    decoder = new EventDecoder(bytes, selection, expired, reader);
    newestFirst = selection.newestFirst();
    long mask = BlockFormat.mask(selection);
    serviceBits = (int) (mask >>> Integer.SIZE);
    nodeBits = (int) mask;
  }

  /** Reads the blocks up to that length, and returns whether the reader wants more. */
  boolean pass(int length) throws IOException {
    count = 0;
    for (int at = 0; at < length; ) {
      int end = at + intAt(at + Integer.BYTES);
      find(at + HEADER_BYTES, end);
      at = end;
    }
    for (int i = 0; i < count; i++) {
      int at = found[newestFirst ? count - 1 - i : i];
      if (!decoder.pass(at + PREFIX_BYTES, intAt(at))) {
        return false;
      }
    }
    return true;
  }

  private void find(int from, int end) throws IOException {
    for (int at = from; at < end; ) {
      int length = end - at < PREFIX_BYTES ? -1 : intAt(at);
      if (length < 0 || length > end - at - PREFIX_BYTES) {
        throw new IOException("an event is longer than its block");
      }
      int nodes = intAt(at + 2 * Integer.BYTES);
      // An incident of several machines has no bit for them.
      if ((intAt(at + Integer.BYTES) & serviceBits) == serviceBits
          && (nodes == 0 || (nodes & nodeBits) == nodeBits)) {
        if (count == found.length) {
          found = Arrays.copyOf(found, 2 * count);
        }
        found[count++] = at;
      }
      at += PREFIX_BYTES + length;
    }
  }

  /** A ByteBuffer is slow until it is optimised, which is after the first question. */
  private int intAt(int at) {
    return (bytes[at] << 24)
        | ((bytes[at + 1] & 0xff) << 16)
        | ((bytes[at + 2] & 0xff) << 8)
        | (bytes[at + 3] & 0xff);
  }
}
